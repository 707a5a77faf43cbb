// @vitest-environment jsdom
// The search field and the theme button of a static page.
import { screen } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import { beforeAll, beforeEach, describe, expect, test, vi } from "vitest"
import { textsAt } from "../../../dev/page-testing/components.ts"
import { loadDataScript } from "../../platform/data-script.ts"
import { takeHandedOverManifest } from "../../platform/search/pasted-manifest.ts"
import { searchField } from "./search-field.ts"
import { themeButton } from "./theme.ts"

vi.mock(import("../../platform/data-script.ts"), () => ({ loadDataScript: vi.fn() }))
// jsdom cannot follow a link.
addEventListener("click", (event) => event.preventDefault())

describe("the search field", () => {
  const manifest = "apiVersion: v1\nkind: Secret\nmetadata:\n  name: key\n"
  const status = () => screen.getByRole("status").textContent

  beforeAll(async () => {
    const page = { kind: "manual", address: "manual/storage.html", title: "Storage", text: "Mount a volume." }
    vi.mocked(loadDataScript).mockResolvedValue([page])
    document.documentElement.dataset["root"] = "../"
    document.body.append(searchField())
    await import("./search-results.ts")
  })
  beforeEach(() => userEvent.clear(screen.getByRole("searchbox")))

  test("loads its script and its index from the site's root, and links to results from there", async () => {
    await userEvent.paste("volume")
    await expect.poll(status).toBe("1 result")
    expect([screen.getByRole("link").getAttribute("href"), textsAt("mark")]).toEqual([
      "../manual/storage.html",
      ["volume"],
    ])
    expect(document.querySelector("script")?.getAttribute("src")).toBe("../manual/search.js")
    expect(vi.mocked(loadDataScript).mock.lastCall?.[0] ?? "../").toMatch(/^\.\.\//)
  })

  test.each([
    ["zebra", "No results. Try the status or the error message alone."],
    ["zebra: giraffe okapi", "No answer fits this message."],
    ["storage: mount volume", "No answer fits this message. These pages have some of its words."],
  ])("after '%s' says '%s'", async (query, text) => {
    await userEvent.paste(query)
    await expect.poll(status).toBe(text)
  })

  test("hands a pasted manifest over, with its line breaks, when its result is opened", async () => {
    await userEvent.paste(manifest)
    await expect.poll(status).toBe("1 result")
    screen.getByRole("status").click()
    expect(takeHandedOverManifest()).toBeUndefined()
    screen.getByText("Test your own manifest").click()
    expect(takeHandedOverManifest()).toBe(manifest)
  })
})

test("the theme button goes through the themes, and keeps the other settings", () => {
  localStorage.setItem("orrery.settings", '{"coach":false}')
  const button = themeButton()
  const state = () => [button.value, button.title, button.ariaLabel]
  expect(state()).toEqual(["system", "Theme: system", "Theme: system"])
  button.click()
  expect(state()).toEqual(["light", "Theme: light", "Theme: light"])
  expect(document.documentElement.dataset["theme"]).toBe("light")
  expect(localStorage.getItem("orrery.settings")).toBe('{"coach":false,"theme":"light"}')
})
