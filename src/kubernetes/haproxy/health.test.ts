import { describe, expect, it } from "vitest"
import { scoreAfter } from "./health.ts"
import { defaultServer } from "./settings.ts"

/**
 * Returns whether a server is up ("u") or down ("d") after each health check. In `checks`, "+" is a success and "-" a
 * failure.
 */
function up(checks: string): string {
  let health = 2
  return checks
    .split("")
    .map((each) => ((health = scoreAfter(health, each === "+", defaultServer)) >= 2 ? "u" : "d"))
    .join("")
}

describe("a server behind a load balancer", () => {
  it.each([
    ["goes down if it fails its first check", "-", "d"],
    ["goes down at the third failure in a row", "+---", "uuud"],
    ["resets its failure count after a success", "+--+--", "uuuuuu"],
    ["comes back after two successes in a row", "---+-++", "ddddddu"],
    ["needs three failures again when it is back", "-++---", "dduuud"],
  ])("%s", (_, checks, expected) => expect(up(checks)).toBe(expected))
})
