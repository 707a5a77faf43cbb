import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"

/** The media type that Go clients request for the whole OpenAPI document. The older spelling has an "@". */
const documentType = /application\/com\.github\.proto-openapi\.spec\.v2[.@]v1\.0\+protobuf/

/** Whether a client requests the OpenAPI document in its protobuf encoding. */
export const wantsDocument = (accept: string | undefined): boolean => documentType.test(accept ?? "")
export const documentHeaders = { "content-type": "application/com.github.proto-openapi.spec.v2.v1.0+protobuf" } as const

/**
 * Encodes an OpenAPI v2 document as gnostic's messages, covering only what our documents use. kubectl reads it for
 * lists and for kinds that are missing from the v3 documents.
 * https://github.com/google/gnostic-models/blob/main/openapiv2/OpenAPIv2.proto
 */
export const documentInProtobuf = (document: JsonObject): Buffer =>
  Buffer.concat([
    text(1, document["swagger"]),
    part(2, document["info"], ({ title, version }) => [text(1, title), text(2, version)]),
    part(8, document["paths"], (paths) => named(2, paths, pathItem)),
    part(9, document["definitions"], (definitions) => named(1, definitions, schema)),
    ...list(12, document["security"], (needs) => named(1, needs, (scopes) => texts(1, scopes))),
    part(13, document["securityDefinitions"], (definitions) =>
      named(1, definitions, (key) => [
        sub(2, [
          text(1, field(key, "type")),
          text(2, field(key, "name")),
          text(3, field(key, "in")),
          text(4, field(key, "description")),
        ]),
      ]),
    ),
  ])

type Pieces = readonly Buffer[]

const methods = ["get", "put", "post", "delete", "options", "head", "patch"]

const pathItem = (item: Json): Pieces => [
  ...methods.map((method, i) => part(i + 2, field(item, method), operation)),
  ...list(9, field(item, "parameters"), parameter),
]

const operation = (item: JsonObject): Pieces => [
  ...texts(1, item["tags"]),
  text(3, item["description"]),
  text(5, item["operationId"]),
  ...texts(6, item["produces"]),
  ...texts(7, item["consumes"]),
  ...list(8, item["parameters"], parameter),
  part(9, item["responses"], (responses) =>
    named(1, responses, (response) => [
      sub(1, [
        text(1, field(response, "description")),
        part(2, field(response, "schema"), (of) => [sub(1, schema(of))]),
      ]),
    ]),
  ),
  ...texts(10, item["schemes"]),
  ...extensions(13, item),
]

/** Body, query and path parameters each have their own message type. */
function parameter(item: JsonObject): Pieces {
  const { in: place, name, required, type, uniqueItems } = item
  if (place === "body")
    return [sub(1, [sub(1, [text(2, name), text(3, place), flag(4, required), part(5, item["schema"], schema)])])]
  const [kind, shift] = place === "query" ? [3, 1] : [4, 0]
  return [
    sub(1, [
      sub(2, [
        sub(kind, [
          flag(1, required),
          text(2, place),
          text(4, name),
          text(5 + shift, type),
          flag(19 + shift, uniqueItems),
        ]),
      ]),
    ]),
  ]
}

const schema = (item: Json): Pieces => [
  text(1, field(item, "$ref")),
  text(2, field(item, "format")),
  text(4, field(item, "description")),
  ...texts(19, field(item, "required")),
  ...values(field(item, "enum")).map((value) => sub(20, any(value))),
  part(21, field(item, "additionalProperties"), (of) => [sub(1, schema(of))]),
  part(22, field(item, "type"), (type) => [text(1, type)]),
  part(23, field(item, "items"), (of) => [sub(1, schema(of))]),
  part(25, field(item, "properties"), (properties) => named(1, properties, schema)),
  ...extensions(31, item),
]

/** Encodes an arbitrary value as gnostic's `Any`, which holds YAML text. JSON is valid YAML. */
const any = (value: Json): Pieces => [text(2, JSON.stringify(value))]

const extensions = (number: number, item: Json): Pieces =>
  Object.entries(isObject(item) ? item : {}).flatMap(([name, value]) =>
    name.startsWith("x-") ? [sub(number, [text(1, name), sub(2, any(value))])] : [],
  )

const field = (item: Json | undefined, name: string): Json | undefined => (isObject(item) ? item[name] : undefined)
const values = (item: Json | undefined): readonly Json[] => (Array.isArray(item) ? (item as readonly Json[]) : [])

/** Encodes a map as one name-value message per entry. */
const named = (number: number, map: Json, write: (value: Json) => Pieces): Pieces =>
  Object.entries(isObject(map) ? map : {}).map(([name, value]) => sub(number, [text(1, name), sub(2, write(value))]))

const list = (number: number, items: Json | undefined, write: (item: JsonObject) => Pieces): Pieces =>
  values(items).map((item) => sub(number, write(item as JsonObject)))
const part = <T extends Json = JsonObject>(
  number: number,
  item: Json | undefined,
  write: (item: T) => Pieces,
): Buffer => (item === undefined ? empty : sub(number, write(item as T)))
const texts = (number: number, items: Json | undefined): Pieces => values(items).map((item) => text(number, item))
const text = (number: number, value: Json | undefined): Buffer =>
  typeof value === "string" ? sub(number, [Buffer.from(value, "utf8")]) : empty
const flag = (number: number, value: Json | undefined): Buffer =>
  value === true ? Buffer.concat([varint(number * 8), varint(1)]) : empty

const empty = Buffer.alloc(0)

/** Encodes a length-delimited field: its tag, its length and the bytes. */
function sub(number: number, chunks: Pieces): Buffer {
  const length = chunks.reduce((sum, chunk) => sum + chunk.length, 0)
  return Buffer.concat([varint(number * 8 + 2), varint(length), ...chunks])
}

function varint(value: number): Buffer {
  const bytes: number[] = []
  for (let rest = value; ; rest = Math.floor(rest / 128)) {
    bytes.push(rest < 128 ? rest : (rest % 128) + 128)
    if (rest < 128) return Buffer.from(bytes)
  }
}
