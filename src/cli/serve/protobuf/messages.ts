import { readFileSync } from "node:fs"

const lines = readFileSync(new URL("field-numbers.txt", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("#"))
const listed: ReadonlyMap<string, string> = new Map(
  lines.map((line) => [line.slice(0, line.indexOf(" ")), line.slice(line.indexOf(" ") + 1)]),
)

const read = new Map<string, ReadonlyMap<number, string>>()

/**
 * A protobuf message's field names by field number, or undefined for an unknown message. For example, field 2 of
 * "v1/PodSpec" is "containers".
 */
export function fieldNames(message: string): ReadonlyMap<number, string> | undefined {
  const known = read.get(message)
  const line = listed.get(message)
  if (known || line === undefined) return known
  let number = 0
  const names = new Map(
    line.split(" ").map((field) => {
      const [, given, name = ""] = /^(?:(\d+):)?(.+)$/.exec(field) ?? []
      number = given === undefined ? number + 1 : Number(given)
      return [number, name]
    }),
  )
  read.set(message, names)
  return names
}
