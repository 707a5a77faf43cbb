// @long
import { test } from "vitest"
import { sampleCases } from "../../../dev/testing/sample-cases.ts"
import { expectDemoToShowAnswer, questionsWithDemos } from "../../../dev/testing/questions.ts"

test.each(sampleCases(questionsWithDemos, 10))("the cluster of $id shows its answer", expectDemoToShowAnswer)
