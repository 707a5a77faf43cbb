// @slow
import { test } from "vitest"
import { shardOf } from "../support/shard.ts"
import { drills, expectDrillSolved } from "./check-drills.ts"

test.each(shardOf(drills))("drill %s", (name) => expectDrillSolved(name))
