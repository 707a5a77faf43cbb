// Reads the folder of a Killercoda or Katacoda lab as a lesson.
import type { JsonObject } from "../../../core/base/json.ts"
import { validateScript } from "../../../world/scenarios/script/validate.ts"
import type { Block, Files, Lesson, Step } from "../contract.ts"
import { fileAt } from "../paths.ts"
import { clusterOf, controlPlane } from "./environment.ts"
import { gapsOf } from "./gaps.ts"
import { problemInIndex, readLabIndex, type LabIndex, type Page, type Problems } from "./index-file.ts"
import { setupOf, verifyOf } from "./scripts.ts"
import { textOfPage } from "./page-text.ts"

/** Without the laptop, which a lab does not use, and without the control plane's routine messages. */
const diagram: Lesson["diagram"] = {
  show: ["nodes", "workloads", "replicasets", "services", "routes", "control-plane", "config", "storage", "rbac"],
  messages: "action",
}

/** The subjects whose objects only the map draws. */
const objectTopics = /rbac|role|service ?account|config ?map|secret|volume|\bpvc?\b|storage|network ?polic|quota/i

function stepsOf({ id, kind, title, verify }: Page, blocks: readonly Block[]): readonly Step[] {
  const mark: Step = { type: "mark", id, blocks: [] }
  if (kind === "finish") return [mark, { type: "debrief", blocks }]
  if (kind === "intro" && blocks.length === 0) return [mark]
  // A check's text names it in the class sheet.
  const check: Step = { type: "check", goal: id, blocks: [{ type: "paragraph", words: [title || id] }], hints: [] }
  return [mark, { type: "words", blocks }, verify === "" ? { type: "read", id, blocks: [] } : check]
}

/** A lab without steps is a playground, and needs a page on which to stay. */
function withPlayground(index: LabIndex): LabIndex {
  if (index.pages.some(({ kind }) => kind === "step")) return index
  const empty = { field: "details", text: "", background: "", foreground: "", verify: "" }
  const intro = index.pages.find(({ kind }) => kind === "intro")
  const page: Page = { ...empty, ...intro, id: "intro", kind: "step", title: index.title }
  return { ...index, pages: [page, ...index.pages.filter((each) => each !== intro)] }
}

/** An empty verify script would be a free point. */
const withoutBlankCheck = (files: Files, page: Page): Page =>
  fileAt(files, page.verify)?.trim() === "" ? { ...page, verify: "" } : page

function scriptOf(files: Files, index: LabIndex): JsonObject {
  const marks = index.pages.map(({ id }) => id)
  const goals = index.pages
    .filter(({ verify }) => verify !== "")
    .map((page) => ({ name: page.id, since: page.id, expect: "false", verify: verifyOf(files, page, index.image) }))
  // The folder's name depends on how the lab was opened, and must not make it another script.
  return { lesson: "lab", title: index.title, marks, goals, labSetup: setupOf(files, index, marks[0] ?? "") }
}

export function readLab(files: Files): Lesson | Problems {
  const written = readLabIndex(files)
  if ("problems" in written) return written
  const index = withPlayground({ ...written, pages: written.pages.map((page) => withoutBlankCheck(files, page)) })
  const { id, title, summary, minutes, image, pages } = index
  const texts = pages.map((page) => textOfPage(files, page))
  const scenario = validateScript(scriptOf(files, index))
  const problems = [
    ...pages.flatMap((page) =>
      (["text", "verify"] as const)
        .filter((key) => page.kind === "step" && page[key] !== "" && !Object.hasOwn(files, page[key]))
        .map((key) => problemInIndex(files, `${page.field}.${key}`, `${page[key]} is not in the lab's folder`)),
    ),
    ...texts.flatMap((text) => text.problems),
    ...("play" in scenario ? [] : scenario.problems.map(({ path, message }) => problemInIndex(files, path, message))),
  ]
  if ("problems" in scenario || problems.length > 0) return { problems }
  const { script } = scenario
  const blocks = texts.map((text) => text.blocks)
  const missingImages = pages.flatMap(({ text: file }, i) =>
    (texts[i]?.images ?? [])
      .filter((path) => !Object.hasOwn(files, path))
      .map((path) => ({ file, line: 1, field: "", message: `The image ${path} is missing.` })),
  )
  return {
    id,
    title,
    summary,
    minutes,
    needs: [],
    cluster: clusterOf(image),
    view: objectTopics.test(title) ? "application" : "cluster",
    diagram,
    focus: [],
    fidelity: {},
    recap: [],
    steps: pages.flatMap((page, i) => stepsOf(page, blocks[i] ?? [])),
    script,
    lab: {
      host: controlPlane,
      hasIntro: pages[0]?.kind === "intro" && blocks[0]?.length !== 0,
      gaps: [...gapsOf(files, index, blocks), ...missingImages],
    },
  }
}
