// @long
import { drills, testDrills } from "./check-drills.ts"

testDrills(drills, { seeds: 5, toDeadline: true })
