import * as monaco from "monaco-editor/editor"
import { configureMonacoYaml, type MonacoYamlOptions } from "monaco-yaml"
import { world } from "../../../cluster/engine/world.ts"
import { isUnaided } from "../validate-draft.ts"
import schemaUrl from "../kubernetes-schema.json?url"
// oxlint-disable-next-line import/default -- Vite generates the default export
import YamlWorker from "./yaml.worker.ts?worker"

/**
 * Enables completion and hover from the Kubernetes schema. The language server's validation is off, because the engine
 * validates with Kubernetes' own messages.
 */
export function startYaml(): void {
  const aids = (isOff: boolean): MonacoYamlOptions => ({ completion: !isOff, hover: !isOff })
  const yaml = configureMonacoYaml(withOwnWorker(), {
    isKubernetes: true,
    yamlVersion: "1.1",
    validate: false,
    format: { enable: false },
    hoverSchemaSource: false,
    // The worker fetches the schema on its first request.
    enableSchemaRequest: true,
    schemas: [{ uri: new URL(schemaUrl, document.baseURI).href, fileMatch: ["**/*.yaml", "**/*.yml", "**/*.json"] }],
  })
  // The options at the start decide which providers exist, so they are only turned off afterwards.
  if (isUnaided(world.getState())) void yaml.update(aids(true))
  world.subscribe((state, before) => {
    if (isUnaided(state) !== isUnaided(before)) void yaml.update(aids(isUnaided(state)))
  })
}

type Monaco = Parameters<typeof configureMonacoYaml>[0]

/**
 * Returns a copy of the Monaco API whose `createWebWorker` starts our YAML worker. Since 0.55 Monaco expects a started
 * worker, but monaco-yaml 5 still passes a module name. The worker's first message only initializes its module; the
 * second configures it.
 */
function withOwnWorker(): Monaco {
  const createWebWorker = ({ createData }: { readonly createData?: unknown }): unknown => {
    const worker = new YamlWorker()
    worker.postMessage("ignore")
    worker.postMessage(createData)
    return monaco.editor.createWebWorker({ worker: Promise.resolve(worker) })
  }
  return { ...monaco, editor: { ...monaco.editor, createWebWorker } }
}
