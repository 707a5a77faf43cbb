import { describe } from "vitest"
import { testExams } from "./check-exams.ts"

describe("the fixed exams @slow", () => testExams({ seeds: 1, thorough: false }))
