import { disruptions } from "../../teaching/resilience/disruptions.ts"
import { notRun, type NotRun } from "../../teaching/resilience/report.ts"
import { testManifest } from "../../teaching/resilience/test-manifest.ts"
import { readApplication } from "../application-files.ts"
import type { Command } from "../command.ts"
import { footnotesOf, resultsOf, withLinks, type LinkedReport, type Links } from "../disruption-report.ts"
import { CliError } from "../errors.ts"
import { integerFlag, parseFlags } from "../flags.ts"
import { testStartOf, type Paragraphs, type StartOfFiles } from "../start-report.ts"

const names: readonly string[] = disruptions.map(({ name }) => name)
const usage =
  "Usage: orrery test PATH... [--seeds N] [--only DISRUPTION] [--min PERCENT] [--links] [--keep-secrets] [--json]"

/** `orrery test`. */
export const testCommand: Command = {
  name: "test",
  summary: "See where a manifest stops, and how available it is through a rollout, a drain and outages",
  help: `${usage}

Applies manifests to a simulated cluster, and shows whether they start and can be reached.
Then it sends traffic to their Services through each disruption.
A PATH is a file, a folder, a kustomization, or - for standard input.

  --seeds N          Number of clusters to try (default: 3)
  --only DISRUPTION  ${names.join(", ")}; can be repeated
  --min PERCENT      Fail if any Service is less available on any seed, or a rollout or drain is stuck
  --links            Print a link to the first failure of each cause
  --keep-secrets     Keep passwords and the values of Secrets in the links
  --json             Print the report as JSON, with the links

Exits with 1 for a certain fault, such as invalid YAML, or if --min is missed.
Exits with 2 if a file is missing, is not a manifest or is too large, and otherwise with 0.`,
  async run(args) {
    const { values, positionals } = parseFlags({
      args: [...args],
      allowPositionals: true,
      options: {
        seeds: { type: "string", default: "3" },
        only: { type: "string", multiple: true },
        min: { type: "string", default: "0" },
        links: { type: "boolean" },
        "keep-secrets": { type: "boolean" },
        json: { type: "boolean" },
      },
    })
    if (positionals.length === 0) throw new CliError(`expected a manifest file\n${usage}`)
    const unknown = values.only?.find((name) => !names.includes(name))
    if (unknown !== undefined) throw new CliError(`--only must be one of ${names.join(", ")}, not "${unknown}"`)
    const min = Number(values.min)
    if (!(min >= 0 && min <= 100)) throw new CliError(`--min must be a number from 0 to 100, not "${values.min}"`)
    const seeds = integerFlag("seeds", values.seeds, 1, 100)
    const files = await Promise.all(positionals.map((path) => readApplication(path, "orrery test -")))
    const manifests = files.flatMap((each) => each.manifests)
    const manifest = manifests.map(({ text }) => text).join("\n---\n")
    const skipped = files.flatMap((each) => each.skipped)
    const start = testStartOf(manifests)
    const result = whyNotDisrupted(start) ?? testManifest(manifest, { seeds, only: values.only })
    const print = (json: object, paragraphs: Paragraphs): void => {
      const text = values.json ? JSON.stringify(json, null, 2) : joined(paragraphs)
      if (text !== "") console.log(text)
    }

    if (!result.ok) {
      const json = { start: start.json, error: result.error }
      if (result.reason === "refused") {
        print(json, start.findings)
        throw new CliError(result.error)
      }
      const verdict = verdictWithout(result, start, min)
      const details = [...start.paths, assumed(skipped, start.assumptions)]
      print(json, [[verdictText(verdict)], ...start.findings, ["No disruption was run.", result.error], ...details])
      return verdict.hasFailed ? 1 : 0
    }
    const links: Links = !values.links && !values.json ? "none" : values["keep-secrets"] ? "whole" : "filtered"
    const report = await withLinks({ ...result.value, assumptions: [...skipped, ...result.value.assumptions] }, links)
    const verdict = verdictAfter(report, start, min)
    const details = [...start.paths, assumed(report.assumptions, start.assumptions), ...footnotesOf(report, links)]
    print({ ...report, start: start.json }, [
      [verdictText(verdict)],
      ...start.findings,
      ...resultsOf(report),
      ...details,
    ])
    return verdict.hasFailed ? 1 : 0
  },
}

function whyNotDisrupted({ outcome, verdict }: StartOfFiles): NotRun | undefined {
  if (outcome === "started") return undefined
  if (outcome === "refused") return notRun("refused", verdict)
  return notRun("stopped", "Availability is measured only if everything starts and can be reached.")
}

interface Verdict {
  readonly hasFailed: boolean
  readonly text: string
}

const verdictText = ({ hasFailed, text }: Verdict): string =>
  `${hasFailed ? "Failed: " : ""}${text.replace(/\.?$/, ".")}`

/** What does not start here has not shown any availability, so it misses every minimum. */
function verdictWithout({ reason }: NotRun, { outcome, verdict }: StartOfFiles, min: number): Verdict {
  if (outcome === "fault" || reason === "nothing") return { hasFailed: outcome === "fault", text: verdict }
  if (min > 0) return { hasFailed: true, text: `not everything starts and can be reached, so --min ${min} is missed` }
  return { hasFailed: false, text: outcome === "stopped" ? verdict : "No certain fault, but not everything works here" }
}

function verdictAfter({ disruptions: results }: LinkedReport, { verdict }: StartOfFiles, min: number): Verdict {
  const missed = results.filter(({ worstAvailability, stuck }) => (stuck ? 0 : worstAvailability) < min)
  if (missed.length === 0) return { hasFailed: false, text: verdict }
  return { hasFailed: true, text: `availability is below --min ${min} in ${missed.map(({ name }) => name).join(", ")}` }
}

const joined = (paragraphs: Paragraphs): string =>
  paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join("\n"))
    .join("\n\n")

function assumed(...lists: readonly (readonly string[])[]): readonly string[] {
  const all = [...new Set(lists.flat())]
  return all.length > 0 ? ["Assumed:", ...all.map((assumption) => `  ${assumption}`)] : []
}
