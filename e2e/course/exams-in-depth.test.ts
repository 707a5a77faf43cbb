// @long
import { testExams } from "./check-exams.ts"

testExams({ seeds: 3, thorough: true })
