// What the cluster's users experience: the Browser's visits, and the simulated traffic.
import { groupBy } from "../../../core/base/group.ts"
import { hasFailed, type Page, type Visit } from "../../../worker/protocol/browser.ts"
import type { SpanView } from "../../../worker/protocol/traffic.ts"
import type { World } from "../../cluster/engine/world.ts"
import { resultText, serverOf, versionOf } from "../../tools/browser/visit-text.ts"
import { speechText as t } from "../../widgets/speech-text.ts"
import { nextAvailability, resultsMax, type Availability } from "./availability.ts"

interface Site {
  /** The host and path of a page, or the target of simulated traffic. */
  readonly address: string
  readonly title: string | undefined
  readonly availability: Availability | undefined
  /** The versions that have answered lately. */
  readonly versions: readonly string[]
}

/** By address. */
export type Sites = ReadonlyMap<string, Site>

const recentVisits = 8
const titleMax = 40

const titleOf = (page: Page | undefined): string | undefined =>
  page && !hasFailed(page.visit) ? new RegExp(`<title>([^<&]{1,${titleMax}})</title>`).exec(page.body)?.[1] : undefined

const addressOf = ({ url }: Visit): string => url.replace(/^\w+:\/\//, "").replace(/\/?(\?.*)?$/, "")

/** One page can fail while the rest of its site works. */
function nameOf({ address, title }: Pick<Site, "address" | "title">): string {
  if (address.includes("/")) return t("users>page", { address })
  return title === undefined ? t("users>siteAt", { address }) : t("users>site", { title })
}

const hasAny = (counts: Readonly<Record<string, number>>): boolean => Object.values(counts).some((count) => count > 0)

/** Whether any requests succeeded, and whether any failed, in spans of the same time. */
const resultsOf = (spans: readonly SpanView[]): readonly boolean[] => [
  ...(spans.some(({ ok }) => hasAny(ok)) ? [true] : []),
  ...(spans.some(({ errors }) => hasAny(errors)) ? [false] : []),
]

export function nextSites(before: Sites, { browser, traffic, now }: Pick<World, "browser" | "traffic" | "now">): Sites {
  const sites = new Map<string, Site>()
  const add = (
    address: string,
    title: string | undefined,
    results: readonly boolean[],
    versions: readonly string[],
  ): void => {
    const known = before.get(address)
    sites.set(address, {
      address,
      title: known?.title ?? title,
      availability: nextAvailability(known?.availability, results),
      versions: versions.length > 0 ? versions : (known?.versions ?? []),
    })
  }
  const running = [...traffic.values()].filter(({ stopped }) => !stopped)
  for (const [target, own] of groupBy(running, (flow) => flow.target)) {
    const spans = own.flatMap((flow) => flow.spans.filter(({ at }) => at < now).slice(-resultsMax))
    const byTime = groupBy(
      spans.toSorted((a, b) => a.at - b.at),
      ({ at }) => String(at),
    )
    add(target, undefined, [...byTime.values()].flatMap(resultsOf), [])
  }
  const latest = browser.visits.at(-1)
  if (browser.autoRefresh && latest) {
    const address = addressOf(latest)
    const visits = browser.visits.filter((visit) => addressOf(visit) === address).slice(-resultsMax)
    const versions = visits
      .slice(-recentVisits)
      .filter((visit) => !hasFailed(visit))
      .map(versionOf)
    const results = visits.map((visit) => !hasFailed(visit))
    add(address, titleOf(browser.page), results, [...new Set(versions)].filter((each) => each !== "").toSorted())
  }
  return sites
}

const versionsText = ({ versions, ...site }: Site): string =>
  t("users>versions", {
    site: nameOf(site),
    versions: new Intl.ListFormat(document.documentElement.lang || "en").format(versions),
  })

/** A site that is up from the start is no news. */
export const siteChanges = (before: Sites, after: Sites): readonly string[] =>
  [...after].flatMap(([key, site]) => {
    const known = before.get(key)
    const { availability = "up", versions } = site
    const hasNewVersions =
      known !== undefined && known.versions.length > 0 && String(known.versions) !== String(versions)
    return [
      ...(availability === (known?.availability ?? "up")
        ? []
        : [t(`users>${availability === "up" ? "recovered" : availability}`, { site: nameOf(site) })]),
      ...(hasNewVersions ? [versionsText(site)] : []),
    ]
  })

export const describeSites = (sites: Sites): readonly string[] =>
  [...sites.values()].flatMap(({ availability, ...site }) =>
    availability ? [t(`users>${availability}`, { site: nameOf(site) })] : [],
  )

/** The result of a page load that the user asked for. */
export function describeVisit(visit: Visit, page: Page | undefined): string {
  const site = nameOf({ address: addressOf(visit), title: titleOf(page) })
  if (hasFailed(visit)) return t("users>notLoaded", { site, result: resultText(visit) })
  const server = serverOf(visit)
  return server === undefined ? t("users>loaded", { site }) : t("users>loadedFrom", { site, server })
}
