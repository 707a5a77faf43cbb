// @long
import { test } from "vitest"
import { sampleCases } from "../../src/dev/testing/sample-cases.ts"
import { answerCases } from "./check-answers.ts"

test.each(sampleCases(answerCases, 20))("%s", (_, run) => run())
