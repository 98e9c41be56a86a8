-- GETs objects that s3-fill.lua has stored, at random. Arguments: their folder and their number.
dofile("nodes.lua")
local s3 = dofile("s3.lua")
local folder, count

function init(arguments)
  folder, count = arguments[1], tonumber(arguments[2])
  math.randomseed(os.time() * 100 + number)
end

function request()
  return s3.get(s3.path(folder, math.random(count)))
end

done = dofile("report.lua")
