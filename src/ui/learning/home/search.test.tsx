// @vitest-environment jsdom
import { cleanup, render, screen } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import { beforeEach, describe, expect, test, vi } from "vitest"
import { setUpComponents, textsAt } from "../../../dev/page-testing/components.ts"
import type { SearchDocument } from "../../../worker/protocol/search.ts"
import { navigate } from "../../navigation/navigate.ts"
import { loadDataScript } from "../../platform/data-script.ts"
import { isManifest, takeHandedOverManifest } from "../../platform/search/pasted-manifest.ts"
import { looksLikeError } from "../../platform/search/query-kind.ts"
import { createSearch } from "../../platform/search/search.ts"
import { CourseSearch } from "./search.tsx"

vi.mock(import("../../platform/data-script.ts"), () => ({ loadDataScript: vi.fn() }))
vi.mock(import("../../navigation/navigate.ts"), async (original) => ({ ...(await original()), navigate: vi.fn() }))

setUpComponents()
// jsdom cannot follow a link.
addEventListener("click", (event) => event.preventDefault())
beforeEach(() => history.replaceState(null, "", "/"))

const index: SearchDocument[] = [
  { kind: "lesson", address: "?lesson=probes&step=3", title: "Probes", section: "Step 3", text: "A liveness check." },
  { kind: "drill", address: "?scenario=flapping", title: "Flapping", text: "The probes fail at times." },
  { kind: "manual", address: "manual/storage.html#disks", title: "Storage", text: "A volume is a disk." },
]
const manifest = "apiVersion: v1\nkind: Secret\nmetadata:\n  name: key\n"
const box = () => screen.getByRole<HTMLInputElement>("searchbox", { name: "Search" })
const status = () => screen.getByRole("status").textContent

async function search(query: string, documents: readonly SearchDocument[] | null = index) {
  vi.mocked(loadDataScript).mockResolvedValue(documents ?? undefined)
  render(<CourseSearch />)
  await userEvent.click(box())
  await userEvent.paste(query)
  await screen.findByText((text) => text !== "" && text !== "Searching…", { selector: "output" }, { timeout: 30_000 })
}

describe("the search box", () => {
  // An index that has loaded is kept, so this test comes first.
  test("says that the index did not load, and tries again on the next key @medium", async () => {
    await search("probe", null)
    expect(status()).toBe("Search could not be loaded. Check your connection and try again.")
    vi.mocked(loadDataScript).mockResolvedValue(index)
    await userEvent.keyboard("s")
    expect(await screen.findByText("2 results", {}, { timeout: 30_000 })).toBeDefined()
  })

  test("lists the results with their kind and the matching word, and nothing once it is cleared", async () => {
    await search("probes")
    expect(textsAt("li")).toEqual([
      "Probes Lesson · Step 3 A liveness check.",
      "Flapping Drill The probes fail at times.",
    ])
    expect(textsAt("b")).toEqual(["probes"])
    await userEvent.clear(box())
    expect([status(), screen.queryByRole("list")]).toEqual(["", null])
  })

  test.each([
    ["volume", "1 result"],
    ["zebra", "No results. Try the status or the error message alone."],
    ["fatal: zebra quagga okapi", "No answer fits this message."],
    ["fatal: zebra volume okapi", "No answer fits this message. These pages have some of its words."],
  ])("sums up '%s' as '%s'", async (query, summary) => {
    await search(query)
    expect(status()).toBe(summary)
  })

  test("opens the first result with Enter, and another with the arrow keys", async () => {
    await search("probes")
    await userEvent.keyboard("{Enter}")
    expect(navigate).toHaveBeenLastCalledWith({ type: "lesson", id: "probes", step: 3 })
    await userEvent.keyboard("{ArrowDown}{ArrowDown}{Enter}")
    expect(navigate).toHaveBeenLastCalledWith({ type: "scenario", choice: { name: "flapping" } })
    await userEvent.keyboard("{ArrowUp}{ArrowUp}")
    expect(document.activeElement).toBe(box())
  })

  test("links to a page of the manual, and has the query again after Back, once", async () => {
    await search("volume")
    const link = screen.getByRole<HTMLAnchorElement>("link")
    expect([link.getAttribute("href"), link.target]).toEqual(["/manual/storage.html#disks", ""])
    await userEvent.click(link)
    for (const kept of ["volume", ""]) {
      cleanup()
      render(<CourseSearch />)
      expect(box().value).toBe(kept)
    }
  })

  test("starts with the query of the address", () => {
    history.replaceState(null, "", "/?q=taints")
    render(<CourseSearch />)
    expect(box().value).toBe("taints")
  })

  test("hands a pasted manifest to its test with its line breaks, and keeps no other copy", async () => {
    await search(manifest)
    const link = screen.getByRole<HTMLAnchorElement>("link", { name: /^Test your own manifest/ })
    expect([status(), link.search, link.target]).toEqual(["1 result", "?page=test", ""])
    await userEvent.click(link)
    expect([takeHandedOverManifest(), takeHandedOverManifest()]).toEqual([manifest, undefined])
    cleanup()
    render(<CourseSearch />)
    expect(box().value).toBe("")
  })

  test("does not hand over a paste that has been edited", async () => {
    await search(manifest)
    await userEvent.keyboard("{Backspace>3/}{Enter}")
    expect(takeHandedOverManifest()).toBeUndefined()
  })
})

test.each([
  ["apiVersion: v1kind: Pod", true],
  ["kind: Pod spec: ", true],
  ["kind: Pod", false],
  ["metadata: spec: ", false],
  ["what kind: of spec: is it", false],
])("'%s' is a manifest: %s", (text, expected) => expect(isManifest(text)).toBe(expected))

test.each([
  ["error: no such", true],
  ["error: no", false],
  ["unable to mount the volume", true],
  ["unable to mount volume", false],
  ["why am I unable to mount it", false],
  ["mount a volume in a Pod", false],
])("'%s' looks like an error: %s", (query, expected) => expect(looksLikeError(query)).toBe(expected))

describe("the ranking", () => {
  const page = (title: string, text: string, more: Partial<SearchDocument> = {}): SearchDocument => ({
    kind: "lesson",
    address: title,
    title,
    text,
    ...more,
  })
  const ranked = async (query: string, ...pages: SearchDocument[]) =>
    (await createSearch(pages))(query).map(({ address }) => address)

  test("puts an answer before a lesson, a drill and the manual", async () => {
    const kinds = ["manual", "drill", "lesson", "answer"] as const
    expect(await ranked("quorum", ...kinds.map((kind) => page(kind, "quorum", { kind })))).toEqual(kinds.toReversed())
  })

  test("puts a title before a text, and a phrase before its words", async () => {
    expect(await ranked("quorum", page("Raft", "quorum"), page("Quorum", "raft"))).toEqual(["Quorum", "Raft"])
    expect(await ranked("grace period", page("A", "period grace"), page("B", "grace period"))).toEqual(["B", "A"])
  })

  test("puts another kind before the second page of one kind", async () => {
    const pages = [page("A", "quorum"), page("B", "quorum"), page("C", "quorum", { kind: "drill" })]
    expect(await ranked("quorum", ...pages)).toEqual(["A", "C", "B"])
  })

  test("puts a rare case after a page of its own, and does not find it by its page's title", async () => {
    const pages = [page("Raft", "quorum", { isDetail: true }), page("Etcd", "quorum")]
    expect([await ranked("quorum", ...pages), await ranked("raft", ...pages)]).toEqual([["Etcd", "Raft"], []])
  })

  test("lists a page once, and at most ten", async () => {
    expect(await ranked("quorum", page("A", "quorum"), page("A", "quorum", { address: "A#2" }))).toEqual(["A"])
    const kinds = ["answer", "lesson", "term"] as const
    const pages = kinds.flatMap((kind) => [1, 2, 3, 4].map((n) => page(`${kind}${n}`, "quorum", { kind })))
    expect(await ranked("quorum", ...pages)).toHaveLength(10)
  })

  test.each(["quorom", "quo", "majority", "vote"])("finds a page by '%s'", async (query) => {
    expect(await ranked(query, page("A", "quorum", { aliases: "majority", unquoted: "vote" }))).toEqual(["A"])
  })

  test("searches only the end of a long paste", async () => {
    const paste = `quorum ${"zebra ".repeat(200)}lease`
    expect(await ranked(paste, page("A", "quorum"), page("B", "lease"))).toEqual(["B"])
  })

  test("offers an answer for an error only if it has most of the error's phrases", async () => {
    const answers = [
      page("A", "zebra quagga okapi tapir", { kind: "answer" }),
      page("B", "zebra quagga tapir okapi", { kind: "answer" }),
    ]
    expect(await ranked("zebra: quagga okapi tapir", ...answers)).toEqual(["A"])
  })
})
