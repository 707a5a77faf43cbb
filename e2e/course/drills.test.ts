import { test } from "vitest"
import { drills, expectDrillSolved } from "./check-drills.ts"

test.each(drills)("drill %s @slow", (name) => expectDrillSolved(name))
