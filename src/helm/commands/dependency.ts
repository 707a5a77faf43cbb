import { print, type Run } from "../../command-kit/effects.ts"
import { commandError } from "../../command-kit/errors.ts"
import { joinPath, pathFrom } from "../../command-kit/paths.ts"
import type { Subcommand } from "../../command-kit/subcommands.ts"
import { loadChart, type Chart, type Dependency } from "../chart.ts"
import { table } from "../output.ts"
import { downloadChart, matchesVersion, readRepositories, requireBuiltIn } from "../repository.ts"
import { localChart, saveArchive } from "./charts.ts"

function* fetchDependency(folder: string, { name, version, repository }: Dependency): Run<Chart> {
  if (repository.startsWith("file://")) {
    const chart = yield* localChart(pathFrom(folder, repository.slice("file://".length)))
    if (matchesVersion(chart, version)) return chart
    throw commandError(`can't get a valid version for dependency ${name}`)
  }
  const alias = /^(?:@|alias:)(.*)/.exec(repository)?.[1]
  const url = alias === undefined ? repository : (yield* readRepositories()).find((each) => each.name === alias)?.url
  if (url === undefined)
    throw commandError(`no repository definition for ${repository}. Please add them via 'helm repo add'`)
  requireBuiltIn(url)
  yield* print(`Downloading ${name} from repo ${url}\n`)
  return loadChart(downloadChart(url, name, version))
}

const names = (...verbs: readonly string[]): string[] =>
  ["dependency", "dep", "dependencies"].flatMap((noun) => verbs.map((verb) => `${noun} ${verb}`))

const update: Subcommand = {
  name: "dependency update",
  aliases: names("update", "up", "build"),
  usage: "CHART",
  summary: "Download the dependencies of Chart.yaml into charts/",
  args: [0, 1],
  flags: [],
  *run({ args: [folder = "."] }) {
    const { dependencies, files } = yield* localChart(folder)
    const remote = dependencies.filter(({ repository }) => repository !== "")
    if (remote.length > 0) yield* print(`Saving ${remote.length} charts\n`)
    for (const dependency of remote) {
      const chart = yield* fetchDependency(folder, dependency)
      const prefix = `charts/${chart.name}-`
      const outdated = [...files.keys()].find(
        (path) =>
          path.startsWith(prefix) &&
          /^\d.*\.tgz$/.test(path.slice(prefix.length)) &&
          path !== `${prefix}${chart.version}.tgz`,
      )
      if (outdated)
        throw commandError(
          `deleting outdated charts is not simulated: remove ${joinPath(folder, outdated)} and try again`,
        )
      yield* saveArchive(joinPath(folder, "charts"), chart)
    }
  },
}

const list: Subcommand = {
  name: "dependency list",
  aliases: names("list", "ls"),
  usage: "CHART",
  summary: "List the dependencies of a chart",
  args: [0, 1],
  flags: [],
  *run({ args: [folder = "."] }) {
    const { dependencies, subcharts, files } = yield* localChart(folder)
    if (dependencies.length === 0) return yield* print(`WARNING: no dependencies at ${joinPath(folder, "charts")}\n`)
    const rows = dependencies.map(({ name, version, repository }) => {
      const found = subcharts.find((subchart) => subchart.name === name)
      const present = files.has(`charts/${name}/Chart.yaml`) ? "unpacked" : "ok"
      return [
        name,
        version,
        repository,
        !found ? "missing" : matchesVersion(found, version) ? present : "wrong version",
      ]
    })
    yield* print(`${table([["NAME", "VERSION", "REPOSITORY", "STATUS"], ...rows])}\n`)
  },
}

export const dependencyCommands: readonly Subcommand[] = [list, update]
