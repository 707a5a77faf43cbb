// @slow
import { testExams } from "./check-exams.ts"

testExams({ seeds: 1, thorough: false })
