// @long
import { test } from "vitest"
import { expectDemoToShowAnswer, questionsWithDemos } from "../../../dev/testing/questions.ts"

test.each(questionsWithDemos)("the cluster of $id shows its answer", expectDemoToShowAnswer)
