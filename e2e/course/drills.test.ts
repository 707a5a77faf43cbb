// @slow
import { test } from "vitest"
import { drills, expectDrillSolved } from "./check-drills.ts"
import { sampleContent } from "./sample-content.ts"

const sampled = sampleContent(drills, 6, (name) => `scenarios/${name}.`)

test.each(sampled)("drill %s", (name) => expectDrillSolved(name))
