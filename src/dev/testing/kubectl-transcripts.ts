import type { Outcome, Request } from "../../machine/command-kit/effects.ts"
import { runAgainst, type CommandOutput } from "../../commands/kubectl/drive.ts"
import { splitWords } from "../../commands/kubectl/words.ts"
import type { Instant } from "../../core/base/instant.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import { collectionPath, objectPath } from "../../core/api/path.ts"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import { crdLifecycle } from "../../core/api/custom-resources/definition-lifecycle.ts"
import { instant } from "../../core/base/instant.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { HttpRequest } from "../../machine/net/http.ts"
import { ApiWorld } from "./apiserver.ts"
import { sharedText } from "./tables.ts"

/** One command from a recording of the real kubectl, with its output. */
export interface Step {
  readonly id: string
  readonly scene: string
  readonly command: string
  readonly stdin?: string
  readonly stdout: string
  readonly stderr: string
  readonly exit: number
}

export interface Transcripts {
  readonly objects: readonly (ApiObject & { readonly status?: object })[]
  readonly requests: readonly {
    readonly method: HttpRequest["method"]
    readonly path: string
    readonly body?: object
  }[]
  readonly files: Readonly<Record<string, string>>
  readonly scenes: Readonly<Record<string, { readonly writes: boolean; readonly setup: readonly string[] }>>
  readonly steps: readonly Step[]
}

/** The recording, or undefined if it is not on this machine. */
export function readTranscripts(): Transcripts | undefined {
  const text = sharedText("transcripts/kubectl-1.36.json")
  return text === undefined ? undefined : (JSON.parse(text) as Transcripts)
}

const bySetup = "?fieldManager=setup"

/**
 * An API server that holds the recording's fixed state, and a kubectl that runs against it with the recording's files.
 */
export class Recorded {
  readonly #world = new ApiWorld({ strict: false })
  readonly #files: Readonly<Record<string, string>>
  /** The kubeconfig, as modified by the commands so far. */
  #kubeconfig = JSON.stringify(recordersConfig)

  constructor({ objects, requests, files }: Transcripts) {
    this.#files = files
    const uids = new Map<string, string>()
    for (const given of objects) {
      const text = JSON.stringify(given).replaceAll(/\$uid:[^"]*/g, (name) => uids.get(name) ?? name)
      const object = JSON.parse(text) as ApiObject & { status?: object }
      const kind = crdLifecycle
        .extend(builtinRegistry, this.#world.server.definitions)
        .byKind(object.apiVersion, object.kind)
      if (!kind) continue
      const namespace = object.metadata.namespace ?? ""
      const created = this.#world.request("POST", collectionPath(kind, namespace) + bySetup, object).body as ApiObject
      if (!created.metadata?.uid) continue
      uids.set(`$uid:${object.kind}/${namespace}/${object.metadata.name}`, created.metadata.uid)
      if (object.status && kind.subresources.includes("status"))
        this.#world.request("PUT", objectPath(kind, namespace, object.metadata.name, "status") + bySetup, {
          ...created,
          status: object.status,
        })
    }
    for (const { method, path, body } of requests) this.#world.request(method, path, body)
  }

  get now(): Instant {
    return instant(1_767_268_800_000_000 + this.#world.world.now)
  }

  /** Runs a recorded command line. Its first word, "kubectl", is dropped. */
  run(command: string, stdin?: string): CommandOutput {
    const [, ...argv] = splitWords(command) ?? []
    const respond = ({ method, path, body, headers }: Request): Outcome =>
      this.#world.request(method, path, body, headers["content-type"], headers)
    return runAgainst(
      {
        argv,
        files: this.#files,
        kubeconfig: this.#kubeconfig,
        saveKubeconfig: (text) => void (this.#kubeconfig = text),
        usesDiscovery: true,
        ...(stdin === undefined ? {} : { stdin }),
      },
      respond,
      this.now,
    )
  }
}

/** The kubeconfig of the recording. */
const recordersConfig: JsonObject = {
  apiVersion: "v1",
  kind: "Config",
  "current-context": "shop",
  clusters: [{ name: "cluster", cluster: { server: "https://<server>" } }],
  users: [
    { name: "admin", user: { token: "admin-token" } },
    { name: "stranger", user: { token: "wrong" } },
  ],
  contexts: [
    { name: "admin", context: { cluster: "cluster", user: "admin" } },
    { name: "shop", context: { cluster: "cluster", user: "admin", namespace: "shop" } },
    { name: "stranger", context: { cluster: "cluster", user: "stranger" } },
  ],
}

const placeholders: readonly (readonly [mark: string, shape: string])[] = [
  ["<uid>", "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"],
  ["<time>", "\\d{4}-\\d\\d-\\d\\d(?:T[\\d:]+(?:\\.\\d+)?Z| [\\d:]+ \\+0000 UTC)"],
  ["<log> prune\\.go", "W\\d{4} [\\d:.]+ +\\d+ prune\\.go:\\d+"],
  ["<build>", "[\\w.+-]+"],
  ["<date>", "\\w{3}, \\d\\d \\w{3} \\d{4} [\\d:]+ \\+0000"],
  ["<version>", "\\d+"],
  ["<ip>", "10\\.\\d+\\.\\d+\\.\\d+"],
  ["<port>", "\\d+"],
  ["<random>", "[a-z0-9]+"],
  ["<age>", "(?:(?:\\d+[smhdy])+|<invalid>)"],
]

/**
 * Whether output matches the recording. A placeholder matches any value of its form, and runs of spaces in tables count
 * as three.
 */
export function matchesRecording(output: string, recorded: string): boolean {
  // The real kubectl has no section or warnings about fields that are not simulated.
  const bare = output.replaceAll(/^Not Simulated:\n(?:  .*\n)+|^Warning: .* not simulated(?: yet)?: .*\n/gm, "")
  const [lines, expected] = [bare.split("\n"), recorded.split("\n")]
  return (
    lines.length === expected.length &&
    lines.every((line, i) => {
      const shape = new RegExp(`^${shapeOf(expected[i] ?? "")}$`)
      return shape.test(line) || shape.test(line.replaceAll(/(\S) {2,}/g, "$1   "))
    })
  )
}

function shapeOf(recorded: string): string {
  const escaped = recorded.replaceAll(/[\\^$.*+?()[\]{}|]/g, "\\$&").replaceAll("<age>   ", "<age> +")
  return placeholders.reduce((shape, [mark, value]) => shape.replaceAll(mark, value), escaped)
}
