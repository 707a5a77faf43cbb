// The second part of `orrery test`, as text and as JSON.
import { runSlices } from "../core/base/slices.ts"
import { hasRequestResult, type DisruptionResult, type Loss, type Report } from "../teaching/resilience/report.ts"
import { encodeLink } from "../worker/history/link.ts"
import { differenceText, filteredCopy } from "../world/secrets/filtered-copy.ts"
import type { Paragraphs } from "./start-report.ts"

/** `link` is null if the manifest is too long for one, or if no links are wanted. */
type LinkedLoss = Omit<Loss, "moment"> & { readonly link: string | null }
type LinkedResult = Omit<DisruptionResult, "losses" | "history"> & { readonly losses: readonly LinkedLoss[] }
export type LinkedReport = Omit<Report, "disruptions"> & { readonly disruptions: readonly LinkedResult[] }

export type Links = "none" | "filtered" | "whole"

/** Gives each loss a link in place of its recording. What the filter does to the links is added to the limits. */
export async function withLinks(report: Report, links: Links): Promise<LinkedReport> {
  const notes = new Set<string>()
  const linked = async ({ moment, ...loss }: Loss, title: string): Promise<LinkedLoss> => {
    if (links === "none") return { ...loss, link: null }
    const copy = links === "filtered" ? runSlices(filteredCopy(moment)) : undefined
    const link = await encodeLink({ saved: copy?.saved ?? moment, view: {} })
    if (!link.ok) {
      notes.add("The manifest is too long for a link. Open its failures from Test my manifest in the page.")
      return { ...loss, link: null }
    }
    if (copy?.replaced.length)
      notes.add(`The links have placeholders for the private values in ${copy.replaced.join(", ")}.`)
    const difference = copy && differenceText(copy)
    if (difference)
      notes.add(`The link for ${loss.service} under "${title}" ${difference}. --keep-secrets keeps the real values.`)
    return { ...loss, link: `#${link.value}` }
  }
  const results = report.disruptions.map(async ({ history: _history, ...each }) => ({
    ...each,
    losses: await Promise.all(each.losses.map((loss) => linked(loss, each.title))),
  }))
  const disruptions = await Promise.all(results)
  return { ...report, disruptions, limits: [...report.limits, ...notes] }
}

function verdictOf({ stuck, untested, worstAvailability, worstService }: LinkedResult): string {
  if (untested) return "not tested"
  if (stuck) return "stuck"
  return worstAvailability === 100 ? "100% available" : `${worstAvailability}% available at worst (${worstService})`
}

const summaryOf = (result: LinkedResult): string =>
  [
    verdictOf(result),
    ...(hasRequestResult(result) ? [`${result.failed} of ${result.requests} requests failed`] : []),
    ...(result.lostData ? ["data lost"] : []),
  ].join(", ")

const linksIn = ({ disruptions }: LinkedReport): readonly string[] =>
  disruptions.flatMap(({ losses }) => losses).flatMap(({ link }) => link ?? [])

export function resultsOf(report: LinkedReport): Paragraphs {
  const { seeds, services, entrances, watched, disruptions } = report
  const links = linksIn(report)
  const lossLines = ({ service, failed, cause, advice, link }: LinkedLoss): readonly string[] => [
    `  ${service}: ${failed} failed. ${cause}${link === null ? "" : ` [${links.indexOf(link) + 1}]`}`,
    `    ${advice}`,
  ]
  return [
    ...disruptions.map((result) => [
      `${result.title}: ${summaryOf(result)}`,
      ...result.losses.flatMap(lossLines),
      ...result.problems.map((problem) => `  ${problem}`),
    ]),
    [
      `Tested ${services.join(", ")} on ${seeds} ${seeds === 1 ? "seed" : "seeds"}.`,
      ...(watched.length > 0 ? [`Watched for ready Pods: ${watched.join(", ")}.`] : []),
      ...(entrances.length > 0 ? [`Users enter through ${entrances.join(", ")}.`] : []),
    ],
  ]
}

export function footnotesOf(report: LinkedReport, links: Links): Paragraphs {
  const hasLosses = report.disruptions.some(({ losses }) => losses.length > 0)
  const numbered = linksIn(report).map((link, i) => `[${i + 1}] ${link}`)
  return [
    ["Limits of this test:", ...report.limits.map((limit) => `  ${limit}`)],
    links === "none" && hasLosses ? ["Add --links for a link to each first failure."] : [],
    numbered.length > 0 ? ["To see a first failure, append its link to the page's URL:", ...numbered] : [],
  ]
}
