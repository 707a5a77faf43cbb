// The entry point of experiment.html. It is one classic script, so that it also runs in a sandboxed frame.
import { startSandboxedWorker } from "../../../worker/session/sandboxed-worker.ts"
import { startFrame } from "../start-frame.ts"
import { startExperimentEmbed } from "./start.tsx"
import { addFigureFont } from "./font.ts"
import "./figure.css"

addFigureFont()

// The engine is built with the page, so its file is named in the script's tag (tooling/site/experiment.ts).
const { src, dataset } = document.currentScript as HTMLScriptElement
const startWorker = (): Worker => new Worker(new URL(dataset["engine"] ?? "", src))

startFrame(() => startExperimentEmbed(origin === "null" ? startSandboxedWorker : startWorker))
