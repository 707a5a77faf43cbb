import { readdirSync, readFileSync } from "node:fs"
import { describe, expect, test } from "vitest"
import type { Kind } from "../../core/api/kind.ts"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import type { Status } from "../../core/api/meta.ts"
import { collectionPath } from "../../core/api/path.ts"
import { readDocuments } from "../../core/api/yaml.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { ApiWorld } from "../../dev/testing/apiserver.ts"
import { expectKnownFailures, readKnownFailures } from "../../dev/testing/known-failures.ts"
import { sharedFolder } from "../../dev/testing/tables.ts"

/** A manifest that a real 1.36 server rejected in a dry run in the namespace `default`, with its error. */
interface Refusal {
  readonly file: string
  /**
   * The index of the document in its file, such as "2". For an item of a List, the item's index follows, as in "2.5".
   */
  readonly document: string
  readonly code: number
  readonly message: string
}

const beside = (name: string): URL => new URL(name, import.meta.url)
const refusals = JSON.parse(readFileSync(beside("./manifests-refused.json"), "utf8")) as readonly Refusal[]
const failing = readKnownFailures(beside("./manifests-failing.txt"))

const textOf = (value: Json | undefined): string => (typeof value === "string" ? value : "")

/** Yields every object in the folder's manifests whose kind is built in and can be listed. */
function* objectsIn(
  folder: string,
): Generator<{ readonly file: string; readonly document: string; readonly kind: Kind; readonly object: JsonObject }> {
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((name) => name.replaceAll("\\", "/"))
    .filter((name) => /\.(ya?ml|json)$/.test(name))
    .sort()
  for (const file of names) {
    for (const [i, { value }] of readDocuments(readFileSync(`${folder}/${file}`, "utf8")).documents.entries()) {
      const items =
        isObject(value) && textOf(value["kind"]).endsWith("List") && Array.isArray(value["items"])
          ? (value["items"] as readonly Json[])
          : undefined
      for (const [j, object] of (items ?? [value]).entries()) {
        const kind = isObject(object)
          ? builtinRegistry.byKind(textOf(object["apiVersion"]), textOf(object["kind"]))
          : undefined
        if (kind?.verbs.includes("list"))
          yield { file, document: items ? `${i}.${j}` : String(i), kind, object: object as JsonObject }
      }
    }
  }
}

/** The error for an object as "code message", or "" if it is accepted. */
function refusalOf(world: ApiWorld, kind: Kind, object: JsonObject): string {
  const metadata = object["metadata"]
  const placed =
    kind.namespaced && isObject(metadata) ? { ...object, metadata: { ...metadata, namespace: "default" } } : object
  const { body } = world.request("POST", `${collectionPath(kind, "default")}?dryRun=All&fieldValidation=Strict`, placed)
  const { kind: responseKind, code, message } = body as Status
  // A 409 AlreadyExists counts as accepted, because the server checks for an existing object only after all validation
  // has passed.
  return responseKind === "Status" && code !== 409 ? `${code} ${message}` : ""
}

const folder = sharedFolder("manifests")

describe("published manifests", () => {
  if (!folder) {
    test.skip("needs manifests/: set ORRERY_SHARED to the folder that holds them", () => {})
    return
  }
  test("are accepted or rejected with a real server's messages, except for a list of known failures that may only shrink @slow", () => {
    const world = new ApiWorld()
    world.account()
    const expected = new Map(
      refusals.map(({ file, document, code, message }) => [`${file} ${document}`, `${code} ${message}`]),
    )
    const wrong: string[] = []
    const still = new Set<string>()
    const seen = new Set<string>()
    for (const { file, document, kind, object } of objectsIn(folder)) {
      seen.add(`${file} ${document}`)
      const [want, got] = [expected.get(`${file} ${document}`) ?? "", refusalOf(world, kind, object)]
      if (want === got) continue
      still.add(`${file} ${document}`)
      if (!failing.includes(`${file} ${document}`) || want === "")
        wrong.push(`${file} ${document}\n  want ${want || "accepted"}\n  got  ${got || "accepted"}`)
    }
    expect(wrong.join("\n")).toBe("")
    expectKnownFailures(failing, [...still])
    expect(
      [...expected.keys()].filter((id) => !seen.has(id)),
      "refusals of documents that were not tried",
    ).toEqual([])
    expect(seen.size).toBeGreaterThan(1_000)
  })
})
