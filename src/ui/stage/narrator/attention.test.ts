import { expect, test, vi } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { world, type World } from "../../cluster/engine/world.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import { settings } from "../../view-state/settings.ts"
import { isInBackground, isReplaying, isSettingUp } from "./attention.ts"

const page = vi.hoisted(() => ({ isEmbedded: false, packageHost: undefined, screen: {} }))
vi.mock("../../platform/is-embedded.ts", () => page)
vi.mock("../../platform/package-host.ts", () => page)
vi.mock("../../navigation/navigate.ts", () => ({ currentScreen: () => page.screen }))
vi.stubGlobal("requestAnimationFrame", () => 0)

test.each([
  ["an embed without the focus", true, {}, "sandbox", false],
  ["a focused embed", false, {}, "sandbox", true],
  ["a docked cluster", false, {}, "docked", false],
  ["a course package", false, { packageHost: {} }, "sandbox", false],
  ["a page that is not embedded", false, { isEmbedded: false }, "sandbox", false],
] as const)("%s is in the background: %s", (_, expected, platform, arrangement, hasFocus) => {
  settings.setState({ arrangement })
  Object.assign(page, { isEmbedded: true, packageHost: undefined }, platform)
  vi.stubGlobal("document", { hasFocus: () => hasFocus })
  expect(isInBackground()).toBe(expected)
})

test.each([
  [{ until: undefined, isBeingReplaced: false }, false],
  [{ until: seconds(0), isBeingReplaced: false }, true],
  [{ until: undefined, isBeingReplaced: true }, true],
])("a cluster with %j is replaying: %s", (state, expected) => {
  currentCluster.setState(state)
  expect(isReplaying()).toBe(expected)
})

test.each([
  [{ status: "opening" }, undefined, true],
  [{}, { status: "setting" }, true],
  [{}, { status: "passed" }, false],
  [{}, undefined, false],
])("the screen %j with the run %j is setting up: %s", (screen, scenarioRun, expected) => {
  page.screen = screen
  world.setState({ scenarioRun } as World)
  expect(isSettingUp()).toBe(expected)
})
