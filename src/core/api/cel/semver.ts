import { textOf, type LibraryFunction } from "../../cel/library/strings.ts"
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
    : { numbers: [BigInt(major), BigInt(minor), BigInt(patch)], prerelease: early === "" ? [] : early.split(".") }
}

const readVersion: (args: Parameters<LibraryFunction>[0]) => Version | undefined = ([text, isLoose]) =>
  versionOf(isLoose === true ? completed(textOf(text)) : textOf(text))

/**
 * Compares two semantic versions. The result is negative if `a` is the earlier one. https://semver.org/#spec-item-11
 */
export function compareVersions(a: Version, b: Version): number {
  const different = a.numbers.findIndex((number, i) => number !== b.numbers[i])
  if (different >= 0) return (a.numbers[different] ?? 0n) < (b.numbers[different] ?? 0n) ? -1 : 1
  if (a.prerelease.length === 0 || b.prerelease.length === 0)
    return Number(b.prerelease.length > 0) - Number(a.prerelease.length > 0)
  const place = a.prerelease.findIndex((part, i) => part !== b.prerelease[i])
  const [one, other] = [a.prerelease[place], b.prerelease[place]]
  if (one === undefined || other === undefined) return Math.sign(a.prerelease.length - b.prerelease.length)
  const areNumbers = [one, other].map((part) => /^\d+$/.test(part))
  if (areNumbers[0] !== areNumbers[1]) return areNumbers[0] ? -1 : 1
  return (areNumbers[0] ? BigInt(one) < BigInt(other) : one < other) ? -1 : 1
}

export const versions: Readonly<Record<"semver" | "isSemver", LibraryFunction>> = {
  semver(args) {
    const value = readVersion(args)
    if (!value) throw new NoValue("No Major.Minor.Patch elements found")
    return { is: "semver", value }
  },
  isSemver: (args) => readVersion(args) !== undefined,
}
