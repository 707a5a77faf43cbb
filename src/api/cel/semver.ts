import { textOf, type Standard } from "../../cel/library/strings.ts"
import { NoValue, type Version } from "../../cel/values.ts"

const shape = /^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)(?:-([\dA-Za-z-]+(?:\.[\dA-Za-z-]+)*))?(?:\+[\dA-Za-z.-]+)?$/

/** Normalizes a partial version: "v1.02" → "1.2.0". */
function completed(text: string): string {
  const [, numbers = "", rest = ""] = /^v?(\d+(?:\.\d+)*)(.*)$/.exec(text) ?? []
  const parts = numbers.split(".").map((part) => part.replace(/^0+(?=\d)/, ""))
  return numbers === "" ? text : [...parts, "0", "0"].slice(0, Math.max(3, parts.length)).join(".") + rest
}

function versionOf(text: string): Version | undefined {
  const [, major, minor, patch, early = ""] = shape.exec(text) ?? []
  return major === undefined || minor === undefined || patch === undefined
    ? undefined
    : { numbers: [BigInt(major), BigInt(minor), BigInt(patch)], early: early === "" ? [] : early.split(".") }
}

const readVersion: (taken: Parameters<Standard>[0]) => Version | undefined = ([text, isLoose]) =>
  versionOf(isLoose === true ? completed(textOf(text)) : textOf(text))

/** Negative where `a` comes first. https://semver.org/#spec-item-11 */
export function compareVersions(a: Version, b: Version): number {
  const different = a.numbers.findIndex((number, i) => number !== b.numbers[i])
  if (different >= 0) return (a.numbers[different] ?? 0n) < (b.numbers[different] ?? 0n) ? -1 : 1
  if (a.early.length === 0 || b.early.length === 0) return Number(b.early.length > 0) - Number(a.early.length > 0)
  const place = a.early.findIndex((part, i) => part !== b.early[i])
  const [one, other] = [a.early[place], b.early[place]]
  if (one === undefined || other === undefined) return Math.sign(a.early.length - b.early.length)
  const areNumbers = [one, other].map((part) => /^\d+$/.test(part))
  if (areNumbers[0] !== areNumbers[1]) return areNumbers[0] ? -1 : 1
  return (areNumbers[0] ? BigInt(one) < BigInt(other) : one < other) ? -1 : 1
}

export const versions: Readonly<Record<"semver" | "isSemver", Standard>> = {
  semver(taken) {
    const value = readVersion(taken)
    if (!value) throw new NoValue("No Major.Minor.Patch elements found")
    return { is: "semver", value }
  },
  isSemver: (taken) => readVersion(taken) !== undefined,
}
