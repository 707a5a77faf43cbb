import { structuredPatch } from "diff"
import { isObject, type JsonObject } from "../../core/base/json.ts"
import { toYaml } from "../../core/api/yaml-writer.ts"

/** An object's live state and its state after apply. `live` is null if the object does not exist. */
export interface Compared {
  /**
   * The file name shown in the diff, made of group, version, kind, namespace and name: "apps.v1.Deployment.shop.web".
   */
  readonly name: string
  readonly live: JsonObject | null
  readonly merged: JsonObject
}

/**
 * The temporary directories in which the real kubectl writes the live and merged objects before it runs `diff`. Here
 * they only appear in the output.
 */
export interface Folders {
  readonly live: string
  readonly merged: string
}

/**
 * The output of `diff -u -N` for the objects, which must be sorted; "" if nothing differs. File timestamps are omitted.
 */
export function differenceText(all: readonly Compared[], folders: Folders): string {
  return all
    .map(({ name, live, merged }) => {
      const [from, to] = [`${folders.live}/${name}`, `${folders.merged}/${name}`]
      const { hunks } = structuredPatch(from, to, live ? toYaml(live) : "", toYaml(merged), undefined, undefined, {
        context: 3,
      })
      if (hunks.length === 0) return ""
      const body = hunks.map(
        ({ oldStart, oldLines, newStart, newLines, lines }) =>
          `@@ -${range(oldStart, oldLines)} +${range(newStart, newLines)} @@\n${lines.map((line) => `${line}\n`).join("")}`,
      )
      return `diff -u -N ${from} ${to}\n--- ${from}\n+++ ${to}\n${body.join("")}`
    })
    .join("")
}

/** A hunk range. A count of one is omitted, and an empty range starts at the preceding line. */
const range = (start: number, count: number): string =>
  count === 1 ? String(start) : count === 0 ? `${Math.max(0, start - 1)},0` : `${start},${count}`

/** Masks a Secret's values on both sides, so that the diff shows only which keys differ. */
export function masked({ name, live, merged }: Compared): Compared {
  const [before, after] = [dataOf(live), dataOf(merged)]
  const hide = (own: JsonObject, other: JsonObject, mark: string): JsonObject =>
    Object.fromEntries(
      Object.entries(own).map(([key, value]) => [
        key,
        Object.hasOwn(other, key) && other[key] !== value ? `*** (${mark})` : "***",
      ]),
    )
  const withData = <T extends JsonObject | null>(object: T, data: JsonObject): T =>
    object && Object.keys(data).length > 0 ? { ...object, data } : object
  return {
    name,
    live: withData(live, hide(before, after, "before")),
    merged: withData(merged, hide(after, before, "after")),
  }
}

function dataOf(object: JsonObject | null): JsonObject {
  const data = object?.["data"]
  return isObject(data) ? data : {}
}
