// The real page and engine, with every catalogue message in brackets. Text outside brackets is not from the catalogue.
import { openEngine } from "../../src/worker/session/handle.ts"
import { startWorker } from "../../src/worker/session/start-worker.ts"
import { en } from "../../src/messages/en.ts"
import { initialMessages } from "../../src/messages/initial.ts"
import { sharing } from "../../src/messages/sharing.ts"
import { speech } from "../../src/messages/speech.ts"
import { world } from "../../src/ui/cluster/engine/world.ts"
import { startPage } from "../../src/ui/app/entry/start.tsx"
import "../../src/ui/app/layout/style.css"

interface Catalogue {
  [name: string]: string | Catalogue
}

function bracket(texts: Catalogue): void {
  for (const [name, text] of Object.entries(texts)) {
    if (typeof text !== "string") bracket(text)
    // The catalogues share some sections.
    else if (!text.startsWith("⟦")) texts[name] = `⟦${text}⟧`
  }
}

for (const texts of [en, initialMessages, sharing, speech]) bracket(texts as unknown as Catalogue)
startPage(openEngine(startWorker))

/** Every object watched so far: the inspector may still show one after the selection has changed. */
const objects = new Map<string, unknown>()
world.subscribe((state) => {
  for (const [key, object] of state.objects) objects.set(key, object)
})

/** All data that the page has received from the engine. It is not translated. */
function engineData(): string {
  const { hosts, nodes, pods, resources, lines, timeline, booted, diagram } = world.getState()
  return JSON.stringify([
    ...hosts.values(),
    ...nodes.values(),
    ...pods.values(),
    ...resources.values(),
    ...objects.values(),
    lines,
    timeline,
    booted,
    diagram,
  ])
}

Object.assign(window, { engineData })
