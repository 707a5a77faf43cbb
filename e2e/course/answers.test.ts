// @slow
import fc from "fast-check"
import { test } from "vitest"
import { answerCases } from "./check-answers.ts"

const sample = fc.sample(fc.noBias(fc.subarray([...answerCases], { minLength: 4, maxLength: 4 })), 1).flat(1)

test.each(sample)("%s", (_, run) => run())
