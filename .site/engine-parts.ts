// Cuts the engine in three: what a cluster needs to begin; what it needs soon after; and what it needs only when somebody does or asks something.
import { readFileSync } from "node:fs"
import { dirname, join, relative } from "node:path"
import { fileURLToPath } from "node:url"
import { parseSync, Visitor, type Plugin } from "vite"

const root = fileURLToPath(new URL("..", import.meta.url))
const entry = "src/bridge/engine.worker.ts"
const list = join(root, "src/bridge/parts.ts")

type Part = "first" | "soon" | "asked"
const order: readonly Part[] = ["first", "soon", "asked"]

/** Modules, and folders of them, with which later parts begin. What only they import belongs to the part, too; a folder within one of another part has its own. */
const soon: readonly string[] = [
  "src/api/kinds/later/",
  "src/api/kinds/pod/legacy-volumes.ts",
  "src/api/kinds/pod/not-simulated.ts",
  "src/api/kinds/printed/",
  "src/api/rules/claims.ts",
  "src/api/rules/quota-counters.ts",
  "src/api/rules/quotas.ts",
  "src/api/schema/more-definitions.ts",
  "src/apiserver/doors.ts",
  "src/apiserver/nodes/proxy.ts",
  "src/apiserver/non-resource.ts",
  "src/apiserver/verbs/delete-collection.ts",
  "src/apiserver/verbs/token.ts",
  "src/base/ipv6.ts",
  "src/bridge/remote-shard.ts",
  "src/cluster/more-programs.ts",
  "src/controllers/deployment/revisions.ts",
  "src/controllers/duties.ts",
  "src/controllers/node-health.ts",
  "src/net/load-balancer.ts",
  "src/node/field-path.ts",
  "src/node/hooks.ts",
  "src/node/log-lines.ts",
  "src/node/pod-admission.ts",
  "src/node/pod-stop.ts",
  "src/node/runtime/puller.ts",
  "src/node/server/exec.ts",
  "src/node/volumes/contents.ts",
  "src/scheduler/duties.ts",
  "src/why/lines/inputs.ts",
]
const asked: readonly string[] = [
  "src/api/json-text.ts",
  "src/api/kinds/later/cel/",
  "src/api/kinds/later/custom/",
  "src/api/openapi/",
  "src/api/patch/json-patch.ts",
  "src/api/yaml-words.ts",
  "src/api/yaml.ts",
  "src/apiserver/keeper.ts",
  "src/apiserver/metrics/serve.ts",
  "src/bridge/actions.ts",
  "src/bridge/check.ts",
  "src/bridge/compare.ts",
  "src/bridge/complete.ts",
  "src/bridge/historian.ts",
  "src/bridge/lesson-reader.ts",
  "src/bridge/line-input.ts",
  "src/bridge/link.ts",
  "src/bridge/peek.ts",
  "src/bridge/playbill.ts",
  "src/bridge/source.ts",
  "src/bridge/surveyor.ts",
  "src/cluster/topology-inputs.ts",
  "src/cluster/user-programs.ts",
  "src/node/images/catalogue.ts",
  "src/node/programs/commands/index.ts",
  "src/node/server/summary.ts",
  "src/shell/commands/patterns.ts",
  "src/traffic/buckets.ts",
]

const begins = (path: string, beginnings: readonly string[]): number => Math.max(0, ...beginnings.filter((begin) => path === begin || (begin.endsWith("/") && path.startsWith(begin))).map(({ length }) => length))

/** The part that begins there, if one does. */
function begun(path: string): Part | undefined {
  const [soonest, latest] = [begins(path, soon), begins(path, asked)]
  return latest > soonest ? "asked" : soonest > 0 ? "soon" : undefined
}

/** The part of each module of the engine: the first in which somebody needs it. */
function readParts(): ReadonlyMap<string, Part> {
  const parts = new Map<string, Part>()
  const found: Readonly<Record<Part, string[]>> = { first: [entry], soon: [], asked: [] }
  for (const part of order) {
    for (const path of found[part]) {
      if (parts.has(path)) continue
      const own = begun(path) ?? part
      if (order.indexOf(own) > order.indexOf(part)) found[own].push(path)
      else {
        parts.set(path, part)
        found[part].push(...importsOf(path))
      }
    }
  }
  return parts
}

/** The modules of ours that a module needs when it is loaded. */
function importsOf(path: string): readonly string[] {
  const text = readFileSync(join(root, path), "utf8")
  return [...text.matchAll(/^(?:import|export) (?!type )(?:[^"]* from )?"(\.[^"]+)"/gm)].map(([, source = ""]) => join(dirname(path), source))
}

/** Read when a build first asks: some modules are generated, and are not there yet when this one is loaded. */
let parts: ReadonlyMap<string, Part> | undefined

/** The part that a file of ours belongs to. What is only loaded on demand is asked for. */
export const partOf = (id: string): Part => (parts ??= readParts()).get(relative(root, id)) ?? "asked"

const mark = "?part"

/**
 * Whoever imports a module of a later part gets it once the part has come, and nothing before: an import is a live binding. So the program needs
 * no words for it, as long as it uses what it imports there only within functions; a build where it does not is refused.
 */
export function engineParts(): Plugin {
  /** From where each module imports so, in its own words. */
  const cut = new Map<string, string[]>()
  return {
    name: "engine-parts",
    apply: "build",
    enforce: "pre",
    async resolveId(source, importer, options) {
      if (importer === undefined || options.kind !== "import-statement" || !source.startsWith(".")) return undefined
      const found = await this.resolve(source, importer, { ...options, skipSelf: true })
      if (!found || order.indexOf(partOf(found.id)) <= order.indexOf(partOf(importer))) return found
      cut.set(importer, [...(cut.get(importer) ?? []), source])
      return `${found.id}${mark}`
    },
    async load(id) {
      if (!id.endsWith(mark)) return undefined
      const path = id.slice(0, -mark.length)
      const names = (await this.load({ id: path })).exports.join(", ")
      return `import { parts } from ${JSON.stringify(list)}\nexport let ${names}\nparts.${partOf(path)}.push(async () => void ({ ${names} } = await import(${JSON.stringify(path)})))`
    },
    buildEnd() {
      const early = [...cut].flatMap(([id, sources]) => usedAtOnce(this.getModuleInfo(id)?.code ?? "", sources).map((name) => `${relative(root, id)} uses ${name} when it is loaded, and that belongs to a later part of the engine`))
      if (early.length > 0) this.error(early.join("\n"))
    },
  }
}

/** What a module imports from `sources` and uses when it is loaded, not only within functions. */
function usedAtOnce(code: string, sources: readonly string[]): readonly string[] {
  const imported = new Set<string>()
  const used = new Set<string>()
  let depth = 0
  /** Where a name is only that of a property. */
  const labels = new Set<number>()
  const label = ({ start }: { readonly start: number }, isValue: boolean): void => void (isValue || labels.add(start))
  const enter = (): void => void depth++
  const leave = (): void => void depth--
  new Visitor({
    ImportDeclaration: enter,
    "ImportDeclaration:exit": ({ source, specifiers }) => {
      leave()
      if (sources.includes(source.value)) for (const { local } of specifiers) imported.add(local.name)
    },
    FunctionDeclaration: enter, "FunctionDeclaration:exit": leave, FunctionExpression: enter, "FunctionExpression:exit": leave, ArrowFunctionExpression: enter, "ArrowFunctionExpression:exit": leave,
    Property: ({ key, computed, shorthand }) => label(key, computed || shorthand),
    MemberExpression: ({ property, computed }) => label(property, computed),
    Identifier: ({ name, start }) => void (depth === 0 && imported.has(name) && !labels.has(start) && used.add(name)),
  }).visit(parseSync("module.js", code).program)
  return [...used]
}
