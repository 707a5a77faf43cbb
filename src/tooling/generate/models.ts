// Reads kubernetes-models' declarations and validators into plain definitions: names, types, formats and required
// fields.
import { existsSync, readdirSync, readFileSync } from "node:fs"
import { fileURLToPath } from "node:url"

export interface Field {
  readonly name: string
  readonly required: boolean
  readonly type: Type
}

/** A scalar by its letter (see src/core/api/schema/definition.ts), a reference by its definition's name, or a list or map of either. */
export type Type =
  | { readonly scalar: string }
  | { readonly ref: string }
  | { readonly list: Type }
  | { readonly map: Type }

/** A definition's documentation: its description, and each field's description and enum values. */
export interface Documentation {
  readonly description: string
  /** Set only for top-level types, which name their own kind and can appear in a manifest. */
  readonly kind: string | undefined
  readonly fields: ReadonlyMap<string, { readonly description: string; readonly values: readonly string[] }>
}

const packages = fileURLToPath(new URL("../../../node_modules/", import.meta.url))
const [models, machinery] = [`${packages}kubernetes-models/`, `${packages}@kubernetes-models/apimachinery/`]

export const modelsVersion = (JSON.parse(readFileSync(`${models}package.json`, "utf8")) as { version: string }).version

/**
 * Maps each type's ID ("apps/v1/Deployment") to its fields. It covers the types in the package's stable API versions,
 * except for list types, and the types that they refer to.
 */
export function readModels(): Map<string, readonly Field[]> {
  return readFrom([...modelIds().filter((id) => !id.endsWith("List")), "meta/v1/DeleteOptions"])
}

/** Like `readModels`, for the list types and for other server responses such as Status. */
export function listModels(): Map<string, readonly Field[]> {
  const responseTypes = ["Status", "WatchEvent", "APIGroup", "APIGroupList", "APIResourceList", "APIVersions"].map(
    (name) => `meta/v1/${name}`,
  )
  return readFrom([...modelIds().filter((id) => id.endsWith("List")), ...responseTypes])
}

function readFrom(ids: readonly string[]): Map<string, readonly Field[]> {
  const found = new Map<string, readonly Field[]>()
  const read = (id: string): void => {
    if (found.has(id) || id in wellKnown) return
    const fields = readDefinition(id)
    found.set(id, fields)
    for (const { type } of fields) for (const ref of refsOf(type)) read(ref)
  }
  for (const id of ids) read(id)
  return found
}

/** The types that the package declares in stable versions. */
function modelIds(): string[] {
  return versionFolders().flatMap((folder) =>
    readdirSync(models + folder).flatMap((file) => {
      const name = /^(\w+)\.d\.ts$/.exec(file)?.[1]
      return name && name !== "index" ? [`${folder}/${name}`] : []
    }),
  )
}

function versionFolders(): string[] {
  const folders = readdirSync(models, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !entry.name.startsWith("_"))
    .map(({ name }) => name)
  return folders
    .flatMap((group) => {
      if (group === "v1") return ["v1"]
      return readdirSync(models + group)
        .filter((version) => /^v\d+$/.test(version))
        .map((version) => `${group}/${version}`)
    })
    .sort()
}

// Types with a custom serialization. Their letters are those of src/core/api/schema/definition.ts.
const wellKnown: Readonly<Record<string, string>> = {
  "meta/v1/Time": "t",
  "meta/v1/MicroTime": "m",
  "meta/v1/FieldsV1": "j",
  "runtime/RawExtension": "j",
  "util/intstr/IntOrString": "x",
  "api/resource/Quantity": "q",
  "apiextensions.k8s.io/v1/JSON": "j",
  "apiextensions.k8s.io/v1/JSONSchemaPropsOrBool": "j",
  "apiextensions.k8s.io/v1/JSONSchemaPropsOrArray": "j",
  "apiextensions.k8s.io/v1/JSONSchemaPropsOrStringArray": "j",
}

const refsOf = (type: Type): string[] =>
  "ref" in type ? [type.ref] : "list" in type ? refsOf(type.list) : "map" in type ? refsOf(type.map) : []

function declarationPath(id: string): string {
  const shared = `${machinery}${id.startsWith("meta/") ? `apis/${id}` : id}.d.ts`
  return existsSync(shared) ? shared : `${models}${id}.d.ts`
}

/** Kubernetes' own descriptions of a definition and of its fields. */
export function documentationOf(id: string): Documentation {
  const source = readFileSync(declarationPath(id), "utf8")
  const name = id.slice(id.lastIndexOf("/") + 1)
  const [, description = "", body = ""] =
    new RegExp(
      `(?:/\\*\\*((?:(?!\\*/)[\\s\\S])*)\\*/\\n)?export (?:interface|type) I${name}(?: extends \\w+)? (?:\\{\\n([\\s\\S]*?)\\n\\}|= )`,
    ).exec(source) ?? []
  const entries = [
    ...body.matchAll(
      /(?:\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\s*)?"([^"]+)"\??: (\{\n[^}]*\}|Array<\{[\s\S]*?\n {4}\}>|[^\n]*);/g,
    ),
  ]
  const fields = new Map(
    entries.map(([, text = "", field = "", type = ""]) => [
      field,
      {
        description: plain(text),
        values: /^(Array<)?\(?"[^"]*"/.test(type)
          ? [...type.matchAll(/"([^"]*)"/g)].map(([, value = ""]) => value)
          : [],
      },
    ]),
  )
  return {
    description: plain(description),
    kind: fields.get("kind")?.values.includes(name) && fields.get("apiVersion")?.values.length === 1 ? name : undefined,
    fields,
  }
}

/** A doc comment's plain text, without its asterisks, tags and escapes. */
const plain = (comment: string): string =>
  comment
    .split("\n")
    .map((line) => line.replace(/^\s*\* ?/, ""))
    .filter((line) => line !== "@deprecated")
    .join("\n")
    .replaceAll(/\\([*/])/g, "$1")
    .trim()

function readDefinition(id: string): Field[] {
  const source = readFileSync(declarationPath(id), "utf8").replace(/\/\*[\s\S]*?\*\//g, "")
  const name = id.slice(id.lastIndexOf("/") + 1)
  const body =
    new RegExp(`export interface I${name}(?: extends \\w+)? \\{\\n([\\s\\S]*?)\\n\\}`).exec(source)?.[1] ?? ""
  const imports = new Map(
    [...source.matchAll(/import (?:type )?\{ (\w+) \} from "([^"]+)"/g)].map(([, alias = "", from = ""]) => [
      alias,
      resolve(id, from),
    ]),
  )
  imports.set(`I${name}`, id)
  const formats = readFormats(source, id)
  return body.split(/\n+ {4}(?=")/).flatMap((line) => {
    const [, field = "", optional, type = ""] = /^\s*"([^"]+)"(\??): ([\s\S]*?);\s*$/.exec(line) ?? []
    return field
      ? [
          {
            name: field,
            required: optional === "",
            type: inlinedTypes[`${id}/${field}`] ?? typeOf(type, imports, formats.get(field)),
          },
        ]
      : []
  })
}

function resolve(id: string, from: string): string {
  const plain = from.replace(/\.js$/, "")
  if (plain.startsWith("@kubernetes-models/apimachinery/"))
    return plain.slice("@kubernetes-models/apimachinery/".length).replace(/^apis\//, "")
  return new URL(plain, `file:///${id}`).pathname.slice(1)
}

// Overrides the type of a field that kubernetes-models declares inline. The package does that because it has no named
// type for a PersistentVolumeClaim without required fields.
const inlinedTypes: Readonly<Record<string, Type>> = {
  "apps/v1/StatefulSetSpec/volumeClaimTemplates": { list: { ref: "v1/PersistentVolumeClaim" } },
}

function typeOf(text: string, imports: ReadonlyMap<string, string>, format: string | undefined): Type {
  const trimmed = text.trim()
  const list = /^Array<([\s\S]*)>$/.exec(trimmed)?.[1]
  if (list !== undefined) return { list: typeOf(list, imports, format) }
  const map = /^\{\s*\[key: string\]: ([\s\S]*?);\s*\}$/.exec(trimmed)?.[1]
  if (map !== undefined) return { map: typeOf(map, imports, format) }
  const ref = imports.get(trimmed)
  if (ref) return wellKnown[ref] ? { scalar: wellKnown[ref] } : { ref }
  // A literal, a union of literals, or an indexed type such as IDeployment["kind"].
  if (/^("[^"]*"( \| )?)+$/.test(trimmed) || /^I\w+\["\w+"\]$/.test(trimmed) || trimmed === "string")
    return { scalar: format === "byte" ? "y" : "s" }
  if (trimmed === "boolean") return { scalar: "b" }
  if (trimmed === "number")
    return { scalar: ({ int32: "i", int64: "l" } as Record<string, string>)[format ?? ""] ?? "d" }
  return { scalar: "j" }
}

/**
 * The OpenAPI format of each field, such as "int32". It is read from the package's generated validators, which are the
 * only place that has it.
 */
function readFormats(source: string, id: string): Map<string, string> {
  const alias =
    /IIoK8s(\w+),/.exec(source.slice(source.lastIndexOf("export type {")))?.[1] ?? /as IIoK8s(\w+)/.exec(source)?.[1]
  const file = [models, machinery].map((root) => `${root}_schemas/IoK8s${alias}.js`).find((path) => existsSync(path))
  if (!file) throw new Error(`no validator of ${id}`)
  const code = readFileSync(file, "utf8")
  const functions = new Map(
    [...code.matchAll(/function (validate\d+)\(([\s\S]*?)(?=function validate\d|$)/g)].map(
      ([, name = "", body = ""]) => [name, body],
    ),
  )
  const formatIn = (name: string, depth = 3): string | undefined => {
    const body = functions.get(name) ?? ""
    const own = /format:"([\w-]+)"/.exec(body)?.[1]
    const inner = /(validate\d+)\(data\d*\[/.exec(body)?.[1]
    return own ?? (inner && depth > 0 ? formatIn(inner, depth - 1) : undefined)
  }
  const fields = code.matchAll(/(validate\d+)\(data(?:\.(\w+)|\["([^"]+)"\]),\{instancePath:/g)
  return new Map(
    [...fields].flatMap(([, name = "", plain, quoted]) => {
      const format = formatIn(name)
      return format ? [[plain ?? quoted ?? "", format] as const] : []
    }),
  )
}
