// @slow
import { test } from "vitest"
import { drills, expectDrillSolved } from "./check-drills.ts"

test.each(drills)("drill %s", (name) => expectDrillSolved(name))
