import * as fc from "fast-check"
import { expect, it } from "vitest"
import { collectionPath } from "../../core/api/path.ts"
import { isObject, type Json } from "../../core/base/json.ts"
import { seconds } from "../../core/base/time.ts"
import { Lab } from "../../dev/testing/lab.ts"
import { kindOf, malformedObject } from "../../dev/testing/malformed-objects.ts"
import { caseCount } from "../../dev/testing/case-count.ts"

/** Renames the object, if it has a name of at least two characters. */
function named(object: Json, name: string): Json {
  const metadata = isObject(object) ? object["metadata"] : undefined
  return isObject(object) && isObject(metadata) && typeof metadata["name"] === "string" && metadata["name"].length > 1
    ? { ...object, metadata: { ...metadata, name } }
    : object
}

it("malformed objects that the API server accepts do not crash the controllers, the scheduler or the kubelets @medium", async () => {
  await fc.assert(
    fc.property(fc.array(malformedObject, { minLength: 20, maxLength: 40 }), (all) => {
      const lab = new Lab()
      for (const [i, { object, spoilt: corrupted }] of all.entries()) {
        const kind = kindOf(object)
        if (kind) lab.request("POST", collectionPath(kind, "default"), named(corrupted, `n${i}`))
        lab.run(seconds(1))
      }
      lab.run(seconds(60))
      expect(lab.all("Node").length).toBeGreaterThanOrEqual(4)
    }),
    { numRuns: caseCount(5) },
  )
})
