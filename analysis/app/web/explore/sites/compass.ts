// SPDX-License-Identifier: GPL-2.0-only
// Round trips do not tell where north is. Names often do, and a map of known places that is upside down confuses.
import { FRAME, type Spot } from "../../shared/map/places";
import { sum } from "../../shared/run/run";
import { pairsOf } from "./layout";

/** Roughly, in degrees east and north. The first that fits a name counts. */
const KNOWN: [RegExp, east: number, north: number][] = [
  [/dublin|ireland|north.?europe/, -6, 53],
  [/london|^uk/, 0, 52],
  [/amsterdam|west.?europe/, 5, 52],
  [/paris|france/, 2, 49],
  [/frankfurt|germany/, 9, 50],
  [/berlin/, 13, 53],
  [/z[uü]rich|switzerland/, 9, 47],
  [/milan|italy/, 9, 45],
  [/madrid|spain/, -4, 40],
  [/vienna|wien/, 16, 48],
  [/warsaw|poland/, 21, 52],
  [/stockholm|sweden|eu-north/, 18, 59],
  [/oslo|norway/, 11, 60],
  [/helsinki|finland/, 25, 60],
  [/^eu/, 9, 50],
  [/us.?east|east.?us|virginia|new.?york/, -77, 39],
  [/us.?west|west.?us|oregon|california/, -121, 42],
  [/paulo|brazil|^sa-/, -47, -24],
  [/tokyo|japan|ap-northeast/, 140, 36],
  [/sydney|australia/, 151, -34],
  [/singapore|asia|ap-southeast/, 104, 1],
  [/mumbai|india|ap-south/, 73, 19],
];

/** Mirrors the spots of these names so that north is up and east is right, as far as they are known. */
export const northUp = (names: string[], spots: Spot[]): Spot[] => {
  const known = names.flatMap((name, i) =>
    KNOWN.filter(([fits]) => fits.test(name.toLowerCase()))
      .slice(0, 1)
      .map(([, x, north]) => ({ x, y: -north, spot: spots[i] })),
  );
  const [x, y] = (["x", "y"] as const).map(
    (axis) => sum(pairsOf(known).map(([a, b]) => (a[axis] - b[axis]) * (a.spot[axis] - b.spot[axis]))) < 0,
  );
  return spots.map((spot) => ({ x: x ? FRAME.x - spot.x : spot.x, y: y ? FRAME.y - spot.y : spot.y }));
};
