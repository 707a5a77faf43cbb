import { expect, test } from "vitest"
import { done } from "../../../machine/shell/commands/contract.ts"
import { refusalOf } from "./authorization.ts"

const reason = "Interactive authentication required.\n"

test.each([
  ["daemon-reload", [], `Reload daemon failed: ${reason}`],
  ["reset-failed", [], `Failed to reset failed state of all units: ${reason}`],
  ["reset-failed", ["a.service"], `Failed to reset failed state of unit a.service: ${reason}`],
  ["enable", ["a.service", "b.service"], `Failed to enable unit: ${reason}`],
  [
    "restart",
    ["a.service"],
    `Failed to restart a.service: ${reason}See system logs and 'systemctl status a.service' for details.\n`,
  ],
  ["restart", [], undefined],
  ["status", ["a.service"], undefined],
])("an ordinary user is refused only a change: systemctl %s %j", (verb, units, error) => {
  expect(refusalOf(verb, units)).toEqual(error && done(1, "", error))
})
