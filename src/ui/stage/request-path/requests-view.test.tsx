// @vitest-environment jsdom
import { act, render, screen } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import { beforeEach, expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { setUpComponents, textsAt } from "../../../dev/page-testing/components.ts"
import { connect } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { FakeEngine } from "../../cluster/fixtures/fake-engine.ts"
import { requestChoice } from "../../tools/actions/request-path.ts"
import { RequestsView } from "./requests-view.tsx"

setUpComponents()

const request = (title: string, origin = "command") => ({
  id: title,
  at: seconds(90),
  origin,
  client: "laptop",
  server: "web-1",
  title,
  outcome: "succeeded",
  result: "200",
})

beforeEach(() => {
  requestChoice.setState(requestChoice.getInitialState())
  world.setState({ ...world.getInitialState(), requests: { type: "available", version: "1", latest: undefined } })
})

/** Opens the view on a worker whose list is `first`, and changes with each search as `afterSearch` says. */
async function open(first: object, afterSearch: Record<string, object> = {}) {
  const engine = new FakeEngine()
  let listed = { type: "requests", requests: [], path: undefined, canSearch: false, since: 0, ...first }
  const queries = () => engine.requests.filter((each) => each.type === "requests")
  engine.answer = () => (listed = { ...listed, ...afterSearch[queries().at(-1)?.search ?? ""] })
  connect(engine.handle)
  const view = await act(async () => render(<RequestsView />))
  return { ...view, queries, searches: () => queries().flatMap(({ search }) => search ?? []) }
}

const titles = () => textsAt("tbody button")
const click = (name: string) => userEvent.click(screen.getByRole("button", { name }))

test("searches the recent past by itself, and further back on request until the start @medium", async () => {
  const [recent, old] = [request("GET web/new"), request("GET web/old")]
  const { searches } = await open(
    { canSearch: true, since: seconds(100) },
    {
      recent: { requests: [recent], canSearch: false, since: seconds(60) },
      earlier: { requests: [recent, old], since: 0 },
    },
  )
  expect([searches(), titles()]).toEqual([["recent"], ["GET web/new"]])
  await click("Search earlier")
  await screen.findByRole("button", { name: "GET web/old" })
  expect(searches()).toEqual(["recent", "earlier"])
  expect(titles()).toEqual(["GET web/new", "GET web/old"])
  expect(screen.queryByRole("button", { name: "Search earlier" })).toBeNull()
})

test("lists the learner's own requests first, and the others by their sender", async () => {
  await open({ requests: [request("GET web/mine"), request("GET /healthz", "probe")] })
  expect(titles()).toEqual(["GET web/mine"])
  await click("Probes")
  expect(textsAt("tbody td").slice(1)).toEqual(["kubelet on laptop", "GET /healthz", "web-1", "200"])
  await click("All")
  expect(titles()).toEqual(["GET web/mine", "GET /healthz"])
})

test("lists every request if none is the learner's, and asks for the path of a chosen one", async () => {
  const { queries } = await open({ requests: [request("GET /healthz", "probe")] })
  await click("GET /healthz")
  expect(queries().at(-1)).toMatchObject({ choice: { id: "GET /healthz", at: seconds(90) } })
})

test("says that a request which was asked for does not exist", async () => {
  requestChoice.setState({ choice: { text: "shop" } })
  await open({ requests: [request("GET web/")] })
  expect(textsAt("p")).toEqual([expect.stringContaining("no request of yours to “shop”")])
})

test("stops the capture of all requests when it closes", async () => {
  const { queries, unmount } = await open({})
  expect(queries().filter(({ close }) => close)).toEqual([])
  unmount()
  expect(queries().at(-1)).toMatchObject({ type: "requests", close: true })
})
