-- PUTs values under paths of a file at random. Arguments: the file, one path per line, and a file with the value;
-- without one, it has 100 bytes.
dofile("nodes.lua")

function init(arguments)
  requests = {}
  wrk.headers["Content-Type"] = "application/octet-stream"
  local body = arguments[2] and io.open(arguments[2], "rb"):read("*a") or string.rep("x", 100)
  for path in io.lines(arguments[1]) do
    requests[#requests + 1] = wrk.format("PUT", path, nil, body)
  end
  math.randomseed(number + 1)
end

function request()
  return requests[math.random(#requests)]
end

done = dofile("report.lua")
