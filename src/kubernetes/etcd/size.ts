import { isSharedItem } from "../../core/base/freeze.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { derived } from "../../core/base/memo.ts"
import { sizeOfText } from "../../machine/shell/large-files.ts"
import type { KeyValue } from "./key-value.ts"

/** The overhead per key, by etcd's own estimate. */
const keyBytes = 256

/** A cheap, deterministic estimate of a value's size in memory. */
function bytesOf(value: Json): number {
  if (typeof value === "string") return 16 + value.length
  if (typeof value !== "object" || value === null) return 8
  let bytes = 24
  const fields = value as JsonObject
  if (Array.isArray(value))
    for (const item of value as readonly Json[])
      bytes += 8 + (isSharedItem(item, value) ? bytesOfObject(item) : bytesOf(item))
  else for (const name in fields) bytes += 8 + name.length + bytesOf(fields[name] as Json)
  return bytes
}

/** Cached, because the size is needed when a value is proposed, written by each member, and compacted. */
export const bytesOfObject = derived((value: object): number => bytesOf(value as Json))

/**
 * The size of a value that is not an object. A string may be a short placeholder for a large file, such as one written
 * by `dd`, and then counts with that file's size.
 */
const bytesOfPlain = (value: Json): number => (typeof value === "string" ? 16 + sizeOfText(value) : bytesOf(value))

/** The space that a version uses until it is compacted. */
export const bytesOfVersion = ({ key, value }: Pick<KeyValue, "key" | "value">): number =>
  keyBytes + key.length + (isObject(value) ? bytesOfObject(value) : bytesOfPlain(value))
