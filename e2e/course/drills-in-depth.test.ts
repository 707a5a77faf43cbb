// @long
import { drills, testDrills } from "./check-drills.ts"

testDrills(drills, 5)
