// Versions and constraints as Helm reads them. https://github.com/Masterminds/semver#checking-version-constraints
import { compareVersions } from "../../core/api/cel/semver.ts"

export interface Version {
  readonly numbers: readonly [major: number, minor: number, patch: number]
  readonly prerelease: string
}

/** Accepts a leading `v`, and a missing minor or patch number. */
export function parseVersion(text: string): Version | undefined {
  const match = /^v?(\d{1,15})(?:\.(\d{1,15}))?(?:\.(\d{1,15}))?(?:-([\dA-Za-z.-]+))?(?:\+[\dA-Za-z.-]+)?$/.exec(text)
  if (!match) return undefined
  const [, major, minor = 0, patch = 0, prerelease = ""] = match
  return { numbers: [Number(major), Number(minor), Number(patch)], prerelease }
}

const comparable = ({
  numbers: [major, minor, patch],
  prerelease,
}: Version): Parameters<typeof compareVersions>[0] => ({
  numbers: [BigInt(major), BigInt(minor), BigInt(patch)],
  prerelease: prerelease === "" ? [] : prerelease.split("."),
})

export const compare = (a: Version, b: Version): number => compareVersions(comparable(a), comparable(b))

/** Undefined if the constraint is malformed. */
export function satisfies(version: Version, constraint: string): boolean | undefined {
  const alternatives = constraint.split("||").map((alternative) => {
    const terms = alternative
      .replaceAll(/(\S+) +- +(\S+)/g, ">=$1 <=$2")
      .replaceAll(/([<>=~^]) +/g, "$1")
      .trim()
      .split(/[\s,]+/)
    // A prerelease matches only a range that mentions one, which is why charts write ">=1.25-0".
    const allowed = version.prerelease === "" || terms.some((term) => term.includes("-"))
    return terms.map((term) => matchesTerm(version, term)).map((result) => result && allowed)
  })
  if (alternatives.flat().includes(undefined)) return undefined
  return alternatives.some((results) => results.every(Boolean))
}

function matchesTerm(version: Version, term: string): boolean | undefined {
  const [, operator = "", core = "", suffix = ""] = /^(!=|[<>]=?|=|~>?|\^)?v?([\d.xX*]+)([-+].*)?$/.exec(term) ?? []
  const parts = core.split(".")
  const wildcard = parts.findIndex((part) => /^[xX*]$/.test(part))
  const given = wildcard < 0 ? parts : parts.slice(0, wildcard)
  const bound = parseVersion((wildcard === 0 ? "0" : given.join(".")) + suffix)
  if (!bound) return undefined
  const order = compare(version, bound)
  const shares = (count: number): boolean =>
    bound.numbers.slice(0, count).every((number, i) => number === version.numbers[i])
  const isWithin = given.length === 3 ? order === 0 : shares(given.length)
  const firstNonZero = bound.numbers.findIndex((number) => number !== 0)
  switch (operator) {
    case "!=":
      return !isWithin
    case ">":
      return order > 0 && !isWithin
    case ">=":
      return order >= 0
    case "<":
      return order < 0
    case "<=":
      return order <= 0 || isWithin
    case "~":
    case "~>":
      return order >= 0 && shares(Math.min(given.length, 2))
    case "^":
      return order >= 0 && shares(firstNonZero < 0 ? given.length : firstNonZero + 1)
    default:
      return isWithin
  }
}
