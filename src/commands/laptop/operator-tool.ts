// The laptop's `operator` command. It stands in for building an image: the code goes into a ConfigMap instead.
import { isLabel } from "../../core/api/names.ts"
import { toYaml } from "../../core/api/yaml-writer.ts"
import { fingerprint } from "../../core/base/hash.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { operatorImage } from "../../machine/containers/images/operator.ts"
import type { ProgramArgs } from "../../machine/terminal/machine.ts"
import { print, readFile, type Run } from "../../machine/command-kit/effects.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import { runTool, type Invocation, type Tool } from "../../machine/command-kit/subcommands.ts"

const mountPath = "/app"

function manifestsOf(name: string, filename: string, source: string): readonly JsonObject[] {
  const labels = { app: name }
  const metadata = { name, labels }
  const container = {
    name: "operator",
    image: `${operatorImage.repository}:1`,
    args: [`${mountPath}/${filename}`],
    volumeMounts: [{ name: "code", mountPath }],
  }
  const template = {
    // A change of the code changes the template, and so replaces the Pod.
    metadata: { labels, annotations: { "checksum/code": fingerprint(source, 1) } },
    spec: { serviceAccountName: name, containers: [container], volumes: [{ name: "code", configMap: { name } }] },
  }
  // There is no leader election, so two Pods must never run at once.
  const spec = { replicas: 1, strategy: { type: "Recreate" }, selector: { matchLabels: labels }, template }
  return [
    { apiVersion: "v1", kind: "ServiceAccount", metadata },
    { apiVersion: "v1", kind: "ConfigMap", metadata, data: { [filename]: source } },
    { apiVersion: "apps/v1", kind: "Deployment", metadata, spec },
  ]
}

function* manifests({ args: [path = ""] }: Invocation): Run<void> {
  const filename = path.slice(path.lastIndexOf("/") + 1)
  const name = /^(.*)\.m?js$/.exec(filename)?.[1]
  if (name === undefined) throw commandError(`${path}: expected a JavaScript file, such as my-operator.js`)
  if (isLabel(name).length > 0)
    throw commandError(
      `${path}: the objects are named after the file, so use up to 63 lowercase letters, digits and hyphens`,
    )
  const source = yield* readFile(path)
  if (typeof source !== "string") throw commandError(`open ${path}: ${source.problem}`)
  yield* print(manifestsOf(name, filename, source).map(toYaml).join("---\n"))
}

const tool: Tool = {
  name: "operator",
  summary: "Package a controller that is written in JavaScript. This command exists only in Orrery.",
  globalFlags: [],
  commands: [
    {
      name: "manifests",
      usage: "FILE.js",
      summary: "Print a ServiceAccount, a ConfigMap and a Deployment that run the file",
      args: [1, 1],
      flags: [],
      run: manifests,
    },
  ],
  commandsNotSimulated: {},
  flagsNotSimulated: [],
}

export const operatorTool = ({ argv, stdin }: ProgramArgs): Run<number> => runTool(tool, argv, stdin)
