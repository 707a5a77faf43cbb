// @vitest-environment jsdom
import { act, render, screen } from "@testing-library/react"
import { expect, test } from "vitest"
import { setUpComponents } from "../../../dev/page-testing/components.ts"
import { navigate, setRouter } from "../../navigation/navigate.ts"
import type { SettledScreen } from "../../navigation/screen.ts"
import { PageGate } from "./page-gate.tsx"

setUpComponents()

test("the site's own address shows no cluster until it is known to open one", async () => {
  const { promise, resolve } = Promise.withResolvers<SettledScreen>()
  setRouter({ open: () => promise, recover: () => promise })
  const opening = navigate({ type: "default" })
  render(<PageGate>the cluster</PageGate>)
  expect(screen.queryByText("the cluster")).toBeNull()
  await act(() => (resolve({ type: "sandbox", status: "open", cluster: "mine" }), opening))
  expect(screen.queryByText("the cluster")).not.toBeNull()
})
