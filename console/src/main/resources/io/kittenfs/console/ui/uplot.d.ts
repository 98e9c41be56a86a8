// The master serves uplot.js from its WebJar.
import uPlot from 'uplot';
export default uPlot;
