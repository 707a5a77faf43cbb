// @vitest-environment jsdom
import * as Dropdown from "@radix-ui/react-dropdown-menu"
import { render, screen, waitFor } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import { expect, test, vi } from "vitest"
import { setUpComponents } from "../../../dev/page-testing/components.ts"
import { savedCluster } from "../../cluster/fixtures/fake-browser.ts"
import { clusterStore, refreshClusters } from "../../cluster/saving/cluster-list.ts"
import { ClusterItems } from "./clusters-menu.tsx"

vi.mock("../../platform/key-value.ts", async () => {
  return (await import("../../cluster/fixtures/fake-databases.ts")).fakeDatabases.module
})

setUpComponents()

test("a deleted sandbox leaves storage at once, and Undo brings it back with its original @slow", async () => {
  const cluster = savedCluster("mine")
  await clusterStore.put(cluster)
  await clusterStore.putOriginals([["original/mine/earlier", { original: cluster }]])
  await refreshClusters()
  render(
    <Dropdown.Root open>
      <Dropdown.Trigger />
      <Dropdown.Content>
        <ClusterItems />
      </Dropdown.Content>
    </Dropdown.Root>,
  )
  const stored = async () => [await clusterStore.all(), (await clusterStore.backups()).length]
  const button = screen.getByLabelText(/^Delete: Sandbox/)
  await userEvent.click(button)
  expect(await screen.findByLabelText(/^Undo: Sandbox/)).toBe(button)
  expect(await stored()).toEqual([[], 0])
  await userEvent.click(button)
  await waitFor(() => expect(screen.queryByRole("alert")).toBeNull())
  expect(await stored()).toEqual([[cluster], 1])
})
