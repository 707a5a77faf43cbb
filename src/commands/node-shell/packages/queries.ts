// The commands that only read the package database.
import { compareReleases } from "../../../core/base/release.ts"
import { packageNames, repositoryOf, type PackageName } from "../../../machine/config/packages.ts"
import { matches } from "../../../machine/shell/patterns.ts"
import { printError, print } from "../../../machine/terminal/effects.ts"
import type { ProgramArgs } from "../../../machine/terminal/machine.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"
import type { NodeFacts } from "../operations.ts"
import {
  aptFailed,
  candidateOf,
  descriptions,
  isPackage,
  listedReleases,
  otherPackage,
  packageVersion,
} from "./repository.ts"

/** `apt-cache madison` and `policy`. */
export function* aptCache({ argv: [verb, ...names] }: ProgramArgs, node: NodeFacts): NetworkRun<number> {
  const describe = verb === "madison" ? madison : verb === "policy" ? policy : undefined
  const other = names.find((name) => !isPackage(name))
  if (!describe || names.length === 0 || other !== undefined) {
    const usage = "this operation is not simulated; use madison PACKAGE or policy PACKAGE"
    yield* printError(`E: ${describe && other !== undefined ? otherPackage(other) : usage}\n`)
    return aptFailed
  }
  for (const name of names.filter(isPackage)) yield* print(describe(name, node))
  return 0
}

const madison = (name: PackageName, node: NodeFacts): string =>
  listedReleases(node)
    .map(
      (each) => `${name.padStart(10)} | ${packageVersion(each).padStart(10)} | ${repositoryOf(each.minor)}  Packages\n`,
    )
    .join("")

function policy(name: PackageName, node: NodeFacts): string {
  const installed = node.packages[name].release
  const listed = listedReleases(node)
  const isListed = listed.some((each) => compareReleases(each, installed) === 0)
  const versions = isListed ? listed : [...listed, installed].toSorted((a, b) => compareReleases(b, a))
  const rows = versions.flatMap((release) => {
    const isInstalled = compareReleases(release, installed) === 0
    const isOffered = listed.includes(release)
    return [
      ` ${isInstalled ? "***" : "   "} ${packageVersion(release)} ${isOffered ? 500 : 100}`,
      ...(isOffered ? [`        500 ${repositoryOf(release.minor)}  Packages`] : []),
      ...(isInstalled ? ["        100 /var/lib/dpkg/status"] : []),
    ]
  })
  const candidate = packageVersion(candidateOf(name, node))
  const head = [
    `${name}:`,
    `  Installed: ${packageVersion(installed)}`,
    `  Candidate: ${candidate}`,
    "  Version table:",
  ]
  return `${[...head, ...rows].join("\n")}\n`
}

const dpkgHeader = `Desired=Unknown/Install/Remove/Purge/Hold
| Status=Not/Inst/Conf-files/Unpacked/halF-conf/Half-inst/trig-aWait/Trig-pend
|/ Err?=(none)/Reinst-required (Status,Err: uppercase=bad)
||/ Name           Version      Architecture Description
+++-==============-============-============-=================================
`

/** `dpkg -l [PATTERN...]` and `dpkg --print-architecture` */
export function* dpkg({ argv: [option, ...patterns] }: ProgramArgs, { packages }: NodeFacts): NetworkRun<number> {
  if (option === "--print-architecture") {
    yield* print("amd64\n")
    return 0
  }
  if (option !== "-l" && option !== "--list") {
    yield* printError("dpkg: only -l and --print-architecture are simulated\n")
    return 2
  }
  const other = patterns.find((pattern) => !packageNames.some((name) => matches(pattern, name)))
  if (other !== undefined) {
    yield* printError(`dpkg: ${otherPackage(other)}\n`)
    return 1
  }
  const rows = packageNames
    .filter((name) => patterns.length === 0 || patterns.some((pattern) => matches(pattern, name)))
    .map((name) => {
      const { held, release } = packages[name]
      return `${held ? "h" : "i"}i  ${name.padEnd(14)} ${packageVersion(release).padEnd(12)} amd64        ${descriptions[name]}\n`
    })
  yield* print(dpkgHeader + rows.join(""))
  return 0
}
