import { describe, expect, test, vi } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { bucketAt } from "../../../dev/testing/stored-history.ts"
import { openCatalogue } from "../../../messages/catalogue.ts"
import type { Page, Visit } from "../../../worker/protocol/browser.ts"
import type { World } from "../../cluster/engine/world.ts"
import type { Sites } from "./users.ts"

openCatalogue()
const { describeSites, describeVisit, nextSites, siteChanges } = await import("./users.ts")
vi.stubGlobal("document", { documentElement: { lang: "en" } })

const visit = (result: Visit["result"], more = {}) => ({ url: "http://web/", result, ...more }) as Visit
const pageOf = (shown: Visit, title: string) => ({ visit: shown, body: `<title>${title}</title>` }) as Page
const stateOf = (browser: object, flows: object[] = []) =>
  ({ browser: { visits: [], ...browser }, traffic: new Map(flows.entries()), now: seconds(10) }) as unknown as World

/** What is said while the Browser reloads, after which visit. A digit is a response with that version, and "-" a failure. */
function spokenDuring(results: string) {
  const visits = results.split("").map((each) => visit(each === "-" ? 503 : 200, { origin: { image: `web:v${each}` } }))
  let sites: Sites = new Map()
  return visits.flatMap((latest, i) => {
    const before = sites
    sites = nextSites(
      before,
      stateOf({ autoRefresh: true, visits: visits.slice(0, i + 1), page: pageOf(latest, "Shop") }),
    )
    return siteChanges(before, sites).map((text) => `${i + 1}: ${text}`)
  })
}

describe("while the Browser reloads", () => {
  test.each([
    ["a site that is up from the start is no news", "1111", []],
    [
      "an outage and its end are each announced once",
      "11----111",
      ["5: The site Shop is down.", "8: The site Shop is up again."],
    ],
    ["an error page does not name the site", "---11", ["3: The site at web is down.", "5: The site Shop is up again."]],
    ["alternating results are announced as failures", "11-1-", ["5: The site Shop fails some requests."]],
    [
      "a version is named until eight visits have not seen it",
      "211111111",
      ["2: The site Shop answers with v1 and v2.", "9: The site Shop answers with v1."],
    ],
    [
      "a version is remembered during an outage",
      "1---------2",
      ["4: The site Shop is down.", "11: The site Shop answers with v2."],
    ],
  ])("%s", (_, results, spoken) => expect(spokenDuring(results)).toEqual(spoken))

  test("versions are listed in the page's language", ({ onTestFinished }) => {
    document.documentElement.lang = "de"
    onTestFinished(() => void (document.documentElement.lang = "en"))
    expect(spokenDuring("12")).toEqual([expect.stringContaining("v1 und v2")])
  })

  test("only visits to the latest address count, and none once it stops reloading", () => {
    const visits = [visit(500, { url: "http://old/" }), visit(200), visit(500, { url: "http://other/" }), visit(200)]
    expect(describeSites(nextSites(new Map(), stateOf({ autoRefresh: true, visits })))).toEqual([
      "The site at web is up.",
    ])
    expect(nextSites(new Map(), stateOf({ autoRefresh: false, visits })).size).toBe(0)
  })
})

describe("simulated traffic", () => {
  const flow = (times: number[], succeeded: number, failed: number, more = {}) => ({
    target: "web",
    spans: times.map((at) => bucketAt(at, succeeded, failed)),
    ...more,
  })

  test.each([
    ["with only successes is up", [flow([1, 2], 1, 0)], ["web is up"]],
    ["with only failures is down", [flow([1, 2, 3], 0, 1)], ["web is down"]],
    ["with both fails some requests", [flow([1, 2], 9, 1)], ["web fails some requests"]],
    ["is judged together for one target", [flow([1, 2, 3], 1, 0), flow([1, 2, 3], 0, 1)], ["web fails some requests"]],
    ["is judged in the order of time", [flow([4, 5], 1, 0), flow([1, 2, 3], 0, 1)], ["web is up"]],
    [
      "is judged separately for two targets",
      [flow([1, 2], 1, 0), flow([1, 2, 3], 0, 1, { target: "db" })],
      ["web is up", "db is down"],
    ],
    ["is ignored once it has stopped", [flow([1, 2, 3], 0, 1, { stopped: true })], []],
    ["is ignored from the present on, as after a rewind", [flow([8, 9, 10], 0, 1)], []],
    ["without responses says nothing", [flow([1, 2, 3], 0, 0)], []],
  ])("%s", (_, flows, states) => {
    expect(describeSites(nextSites(new Map(), stateOf({}, flows)))).toEqual(
      states.map((state) => `The site at ${state}.`),
    )
  })
})

test.each([
  ["The site Shop has loaded.", visit(200), "Shop"],
  ["The site Shop has loaded from web-1.", visit(200, { origin: { pod: "default/web-1" } }), "Shop"],
  ["The site at web has loaded.", visit(200, { url: "https://web/?next=/a" }), "x".repeat(41)],
  ["The page web/cart has loaded.", visit(200, { url: "http://web/cart/" }), "Shop"],
  ["The site at web did not load: 400.", visit(400), "Bad Request"],
  ["The site at web did not load: ERR_TIMED_OUT.", visit("timeout"), ""],
])("a single visit is described as %j", (text, shown, title) => {
  expect(describeVisit(shown, pageOf(shown, title))).toBe(text)
})
